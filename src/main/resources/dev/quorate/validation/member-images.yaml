# The supported ZooKeeper versions that have no official image. A release has a member image for each, and dev/release writes
# its name here, in its copy of the sources. Other builds leave the names empty.
3.9.7: ""
3.10.0: ""
