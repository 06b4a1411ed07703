name: Feature request
description: Quorate cannot do something that you need.
labels: [enhancement]
body:
  - type: textarea
    id: goal
    attributes:
      label: What do you want to achieve?
    validations: {required: true}
  - type: textarea
    id: workaround
    attributes:
      label: How do you do it today, and what is wrong with that?
