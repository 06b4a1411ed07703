package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.tree.PacedScan;
import dev.quorate.cli.tree.ScannedZnode;
import dev.quorate.cli.tree.ScannedZnode.Size;
import dev.quorate.cli.tree.ZnodeSelection;
import dev.quorate.zookeeper.znode.ZnodeBrowser.Query;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import dev.quorate.zookeeper.znode.ZnodeMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scans generated trees below {@code /t}, in which each znode has one byte, in simulated time. */
class TreeScanTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final ZnodeSelection largest =
      new ZnodeSelection(_ -> true, z -> -z.subtree().znodes(), 50);
  private final List<String> progress = new ArrayList<>();
  private final FakePacingClock clock = new FakePacingClock();

  private PacedScan scanOf(Function<Query, ZnodeLookup> server) {
    return new PacedScan(
        queries -> queries.stream().map(server).toList(), 1000, clock, progress::add);
  }

  private List<String> scan(Function<Query, ZnodeLookup> server) throws InterruptedException {
    return scanOf(server).run("/t", largest, false);
  }

  private static ZnodeLookup found(Query query, int children) {
    var names =
        IntStream.range(0, query.listsChildren() ? children : 0).mapToObj(Integer::toString);
    return new ZnodeLookup.Found(new ZnodeMetadata(0, 1, children, 0), names.toList());
  }

  private static ZnodeLookup flat(Query query, int children) {
    return found(query, query.path().equals("/t") ? children : 0);
  }

  private Size total() {
    return largest.znodes().getFirst().subtree();
  }

  private static int randomChildren(String path) {
    return path.equals("/t") ? 9 : new Random(path.hashCode()).nextInt(path.length() < 14 ? 9 : 1);
  }

  private static long countRecursively(String path, List<Long> counts) {
    long count = 1;
    for (int i = 0; i < randomChildren(path); i++) {
      count += countRecursively(path + "/" + i, counts);
    }
    counts.add(count);
    return count;
  }

  @Test
  void largestSubtreesEqualThoseOfARecursiveCount() throws InterruptedException {
    var counts = new ArrayList<Long>();
    long all = countRecursively("/t", counts);
    assertThat(scan(query -> found(query, randomChildren(query.path())))).isEmpty();
    assertThat(all).isGreaterThan(1000);
    assertThat(total()).isEqualTo(new Size(all, all, true));
    assertThat(largest.znodes())
        .map(z -> z.subtree().znodes())
        .isEqualTo(counts.stream().sorted().toList().reversed().subList(0, 50));
  }

  @Test
  void znodesDeletedBeforeEitherRequestAreLeftOut() throws InterruptedException {
    var unknown =
        scan(query ->
            switch (query.path()) {
              case "/t/0" -> new ZnodeLookup.NotFound();
              case "/t/1" -> query.listsChildren() ? new ZnodeLookup.NotFound() : found(query, 5);
              case "/t/2" -> found(query, query.listsChildren() ? 0 : 5);
              default -> flat(query, 3);
            });
    assertThat(unknown).isEmpty();
    assertThat(largest.znodes()).map(ScannedZnode::path).containsExactly("/t", "/t/2");
    assertThat(total()).isEqualTo(new Size(2, 2, true));
  }

  @Test
  void veryWideZnodeIsCountedButNeverListed() throws InterruptedException {
    var unknown =
        scan(query -> {
          assertThat(query.listsChildren()).isFalse();
          return flat(query, 1_000_000);
        });
    assertThat(total()).isEqualTo(new Size(1_000_001, 1, false));
    assertThat(unknown).singleElement().asString().contains("too many children", "/t");
  }

  @Test
  void wideSiblingsAreAllListedButNestedOnesAreLimited() throws InterruptedException {
    var wide = List.of("/t/0", "/t/1", "/t/2", "/t/2/0", "/t/2/0/0");
    var unknown =
        scan(query -> wide.contains(query.path()) ? found(query, 90_000) : flat(query, 3));
    assertThat(unknown).singleElement().asString().contains("1 (/t/2/0/0)");
    assertThat(total().znodes()).isEqualTo(450_004);
  }

  @Test
  void hiddenSubtreesAreCountedAndAFewAreNamed() throws InterruptedException {
    var unknown =
        scan(query -> query.path().equals("/t") ? found(query, 500) : new ZnodeLookup.Denied());
    assertThat(total()).isEqualTo(new Size(501, 1, false));
    assertThat(unknown).singleElement().asString().contains("ACLs: 500 (/t/").hasSizeLessThan(130);
  }

  @Test
  void lossOfAllMembersLeavesALowerBound() throws InterruptedException {
    var unknown =
        scan(query -> {
          if (query.path().equals("/t/250")) {
            throw new CommandException("No member.");
          }
          return flat(query, 500);
        });
    assertThat(total()).isEqualTo(new Size(201, 201, false));
    assertThat(unknown).containsExactly("The scan stopped after 200 znodes. No member.");
  }

  @Test
  void rateHoldsAfterAStallAndProgressIsReported() throws InterruptedException {
    scan(query -> {
      clock.nanos += query.listsChildren() ? 60 * SECOND : 0;
      return flat(query, 12_000);
    });
    assertThat(clock.nanos).isBetween(72 * SECOND, 73 * SECOND);
    assertThat(progress).hasSize(3).endsWith("Scanned 10000 znodes so far.");
  }

  @Test
  void searchStopsWhenItHasMoreMatchesThanTheLimit() throws InterruptedException {
    assertThat(scanOf(query -> flat(query, 5000)).run("/t", largest, true)).isEmpty();
    assertThat(largest.isTruncated()).isTrue();
    assertThat(largest.scanned()).isLessThan(500);
  }

  @ParameterizedTest
  @CsvSource({
    "lock, /a/lock, true",
    "lock, /lock/a, false",
    "lock, /a/locks, false",
    "*ab, /abab, true",
    "a?c, /abc, true",
    "a.c, /abc, false",
    "[(\\E\\?, /[(\\E\\x, true",
    "/a/*/d, /a/b/c/d, true",
    "*/b, /a/b/c, false"
  })
  void patternMatchesTheNameOrTheWholePath(String pattern, String path, boolean matches) {
    assertThat(ZnodeSelection.glob(pattern).test(path)).isEqualTo(matches);
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void patternWithManyStarsDoesNotBacktrack() {
    assertThat(ZnodeSelection.glob("*a".repeat(30) + "b").test("/" + "a".repeat(5000))).isFalse();
  }
}
