package dev.quorate.tenant.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperZnode;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code spec.path} is normalized and which paths each namespace may use. */
class ZnodePathTest {
  private static ZookeeperZnode znode(String path) {
    return Serialization.unmarshal(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperZnode
        metadata: {name: orders, namespace: shop}
        spec: {clusterRef: {name: zk}, path: %s}
        """
            .formatted(path),
        ZookeeperZnode.class);
  }

  @ParameterizedTest
  @CsvSource({
    "null, /shop/orders",
    "' ', /shop/orders",
    "/shop/a, /shop/a",
    "/shop/a/, /shop/a",
    "' /shop/a ', /shop/a"
  })
  void pathIsDefaultedAndNormalized(String written, String path) {
    assertThat(ZnodePath.of(znode("null".equals(written) ? "null" : "\"" + written + "\"")))
        .isEqualTo(path);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/shop/a", "/shop/a/b"})
  void otherNamespaceMayUsePathsBelowItsName(String path) {
    assertThat(ZnodePath.validate(znode(path), "zookeeper")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/shop", "/shopping/a", "/kafka", "/shop/../kafka", "shop/a", "/shop//a"})
  void otherNamespaceMayNotUseOutsideOrMalformedPaths(String path) {
    assertThat(ZnodePath.validate(znode(path), "zookeeper"))
        .hasValueSatisfying(violation -> assertThat(violation.message()).startsWith("spec.path: "));
  }

  @Test
  void ensembleNamespaceMayUseAnyPathExceptReservedOnes() {
    assertThat(ZnodePath.validate(znode("/kafka"), "shop")).isEmpty();
    assertThat(ZnodePath.validate(znode("/zookeeper/quota"), "shop")).isPresent();
    assertThat(ZnodePath.validate(znode("/zookeepers"), "shop")).isEmpty();
    assertThat(ZnodePath.validate(znode("/"), "shop")).isPresent();
  }
}
