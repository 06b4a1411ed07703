# Runs the layers of .ci/run in parallel on hosted runners, with kind as the cluster for the end-to-end tests. Actions are
# pinned by commit.
name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  verify:
    name: Unit, simulation, local cluster
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: .ci/run style
      - run: ./mvnw verify
      - run: ./mvnw -Plint
      - run: PATH=$PATH:$CONDA/bin ./mvnw -Pslow verify
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: failure()
        with:
          name: reports-verify
          path: target/*-reports
  site:
    name: Documentation site
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - run: dev/site
  apiserver:
    name: Real API server
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: dev/install/control-plane.d/etcd/go.mod
          cache-dependency-path: dev/install/control-plane.d/etcd/go.sum
      - run: PATH=$PATH:$CONDA/bin ./mvnw -Papiserver verify
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: failure()
        with:
          name: reports-apiserver
          path: target/*-reports
  prometheus:
    name: Real Prometheus
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: dev/install/prometheus.d/go.mod
          cache-dependency-path: dev/install/prometheus.d/go.sum
      - run: ./mvnw -Pprometheus verify
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: failure()
        with:
          name: reports-prometheus
          path: target/*-reports
  image:
    name: Image without Docker
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: ./mvnw -Pimage
      # The test starts the operator in the image's file system, which needs root.
      - run: sudo env CI=true "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" ./mvnw -Pimage-test verify
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: failure()
        with:
          name: reports-image
          path: target/*-reports
  docker:
    name: Dockerfile and vulnerability scan
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      # The build stage has no Maven, so this also tests the wrapper.
      - run: docker build --tag quorate:ci .
      - name: Start the operator, which must ask for a kubeconfig
        run: |
          timeout 60 docker run --rm --read-only --tmpfs /tmp --network none quorate:ci 2>&1 | tee "$RUNNER_TEMP/operator.log" || true
          grep -qi kubeconfig "$RUNNER_TEMP/operator.log"
      - run: ./mvnw org.cyclonedx:cyclonedx-maven-plugin:2.9.1:makeBom -DoutputFormat=json -DoutputName=bom
      - run: PATH=$PATH:$CONDA/bin dev/release.d/scan docker:quorate:ci sbom:target/bom.json
  e2e:
    name: End to end on kind
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      KIND: sigs.k8s.io/kind@v0.30.0
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: go install "$KIND"
      - run: PATH=$(go env GOPATH)/bin:$PATH dev/kind
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: failure()
        with:
          name: reports-e2e
          path: target/*-reports
