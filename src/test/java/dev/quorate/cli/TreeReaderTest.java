package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.tree.Subtree;
import dev.quorate.cli.tree.TreeReader;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import dev.quorate.zookeeper.znode.ZnodeMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the limits of the tree reader on a tree in which every znode has the same children. */
class TreeReaderTest {
  private final List<String> requestedPaths = new ArrayList<>();
  private int children = 3;

  private ZnodeLookup lookUp(String path) {
    requestedPaths.add(path);
    var names = IntStream.range(0, children).mapToObj(Integer::toString).toList();
    return new ZnodeLookup.Found(new ZnodeMetadata(0, 0, children, 0), names);
  }

  private Subtree read(String path, int width, int depth) {
    return new TreeReader(this::lookUp, width).read(path, depth);
  }

  @Test
  void depthZeroReadsOnlyTheRootZnode() {
    assertThat(read("/app", 20, 0).children()).isEmpty();
    assertThat(requestedPaths).containsExactly("/app");
  }

  @Test
  void childPathsAreBuiltFromTheirParents() {
    children = 1;
    var tree = read("/", 20, 2);
    assertThat(requestedPaths).containsExactly("/", "/0", "/0/0");
    assertThat(tree.name()).isEqualTo("/");
    assertThat(tree.children().getFirst().name()).isEqualTo("0");
  }

  @Test
  void omittedChildrenAreCounted() {
    children = 25;
    var tree = read("/", 20, 1);
    assertThat(tree.children()).hasSize(20);
    assertThat(tree.omittedChildren()).isEqualTo(5);
  }

  @Test
  void readingStopsAtTheTotalZnodeLimit() {
    children = 10;
    var tree = read("/", 10, 9);
    assertThat(requestedPaths).hasSize(TreeReader.MAX_ZNODES);
    assertThat(tree.children().size() + tree.omittedChildren()).isEqualTo(10);
  }

  @Test
  void znodeDeniedByItsAclHasNoChildren() {
    var hidden = new ZnodeLookup.Denied();
    var tree = new TreeReader(_ -> hidden, 20).read("/secret", 5);
    assertThat(tree).isEqualTo(new Subtree("/secret", hidden, List.of(), 0));
  }
}
