package dev.quorate.zookeeper.znode;

import java.util.List;

/** The result of looking up a znode's metadata and children with {@link ZnodeBrowser}. */
public sealed interface ZnodeLookup {

  /**
   * The znode exists.
   *
   * @param children the names of its children, sorted; empty if they were not listed
   */
  record Found(ZnodeMetadata metadata, List<String> children) implements ZnodeLookup {
    public Found {
      children = List.copyOf(children);
    }
  }

  /** The znode's ACL does not let this session read it. */
  record Denied() implements ZnodeLookup {}

  /** The znode does not exist. */
  record NotFound() implements ZnodeLookup {}
}
