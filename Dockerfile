# Builds the operator image: docker build -t quorate:dev .
# Without Docker, ./mvnw -Pimage builds an image with the same contents.
FROM docker.io/library/eclipse-temurin:25-jdk-noble AS build
WORKDIR /source
COPY . .
# The wrapper downloads Maven from a rate-limited server, and has neither a timeout nor retries.
RUN for pause in 0 20 60 120; do sleep "$pause"; timeout 300 ./mvnw --version && exit; done; exit 1
# Writes a minimal Java runtime, the jars and an ahead-of-time (AOT) cache from a training run to target/image.
RUN ./mvnw --batch-mode --no-transfer-progress -Pimage -Djib.skip package

FROM docker.io/library/debian:trixie-slim
LABEL org.opencontainers.image.title="quorate" \
      org.opencontainers.image.licenses="Apache-2.0"
# The layers that change least come first. COPY preserves the jars' modification times, on which the AOT cache depends.
COPY --from=build /source/target/image/opt/quorate /opt/quorate
COPY --from=build /source/target/image/app/libs /app/libs
COPY --from=build /source/target/image/app/classpath /app/classpath
COPY --from=build /source/target/image/app/quorate.aot /source/target/image/app/quorate.args /app/
ENV LANG=C.UTF-8
WORKDIR /tmp
USER 65532:65532
EXPOSE 8080
ENTRYPOINT ["/opt/quorate/bin/java", "@/app/quorate.args"]
