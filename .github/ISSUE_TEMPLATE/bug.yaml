name: Bug report
description: The operator or the kubectl zk plugin did something wrong.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Do not report a vulnerability here. `SECURITY.md` explains how to report one privately.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
    validations: {required: true}
  - type: textarea
    id: steps
    attributes:
      label: Manifests and commands that reproduce it
    validations: {required: true}
  - type: input
    id: versions
    attributes:
      label: Versions of Quorate, ZooKeeper and Kubernetes
    validations: {required: true}
  - type: textarea
    id: doctor
    attributes:
      label: Output of kubectl zk doctor
      description: Remove names and addresses that must not be public.
      render: text
