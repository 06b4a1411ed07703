# Member images contain Apache's distribution unchanged, so only a new ZooKeeper release can fix its libraries. versions.yaml
# tracks the advisories that affect members.
ignore:
  - package:
      location: /apache-zookeeper-*-bin/**
