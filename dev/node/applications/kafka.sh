#!/usr/bin/env bash
# Runs a Kafka broker or tool. The image has this script under the names of Kafka's own scripts.
set -eu
case ${0##*/} in
  kafka-server-start.sh) class=kafka.Kafka ;;
  kafka-topics.sh) class=org.apache.kafka.tools.TopicCommand ;;
  kafka-verifiable-producer.sh) class=org.apache.kafka.tools.VerifiableProducer ;;
  kafka-console-consumer.sh) class=org.apache.kafka.tools.consumer.ConsoleConsumer ;;
esac
exec java -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/opt/kafka:/opt/kafka/libs/*' "$class" "$@"
