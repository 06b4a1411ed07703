# shellcheck shell=bash
# The programs of SparkApplication.
export PATH=$PROGRAM/bin:$PATH SPARK_HOME=$PROGRAM/lib/python3.11/site-packages/pyspark SPARK_SCALA_VERSION=2.12
export SPARK_LOCAL_IP=127.0.0.1 SPARK_MASTER_HOST=127.0.0.1 SPARK_LOCAL_DIRS=$WORK
export SPARK_DAEMON_JAVA_OPTS=${SPARK_DAEMON_JAVA_OPTS//\$(ZOOKEEPER)/$ZOOKEEPER}
export JAVA_TOOL_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
masters=spark://127.0.0.1:17071,127.0.0.1:17072

# A master exits when it loses the leadership. The loop restarts it, as the kubelet would.
master() { # instance
  for _ in {1..20}; do
    spark-class org.apache.spark.deploy.master.Master --port "1707$1" --webui-port "1808$1" || true
  done
}

worker() {
  spark-class org.apache.spark.deploy.worker.Worker --cores 1 --memory 1g --work-dir "$WORK/worker" "$masters"
}

# The driver does not retry, so a failed job stops all progress.
driver() {
  python - "$masters" <<'EOF'
import operator, os, sys, time
from pyspark import SparkContext

spark = SparkContext(sys.argv[1], "count")
for n in range(1, 2000):
    count = spark.range(n, numSlices=2).map(lambda _: ("all", 1)).reduceByKey(operator.add, 1)
    count.values().saveAsTextFile(os.path.abspath(f"results/{n}"))
    with open("acknowledged", "a") as acknowledged:
        print(n, file=acknowledged)
    time.sleep(2)
EOF
}

state() { # instance
  curl -sf -m 10 "http://127.0.0.1:1808$1/json/" | python -Sc 'import json, sys; master = json.load(sys.stdin)
print("%s workers=%d applications=%d" % (master["status"], master["aliveworkers"], len(master["activeapps"])))'
}

stored() {
  cat results/*/part-*
}
