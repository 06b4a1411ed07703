package dev.quorate.model.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.KerberosNames;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the ACL names that the operator computes for principals. */
class KerberosSettingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hbase/host@A.COM  | SHORT         |                                       | hbase
          hbase/host@A.COM  | WITHOUT_REALM |                                       | hbase/host
          hbase/host@A.COM  | FULL          |                                       | hbase/host@A.COM
          solr@CORP.COM     | SHORT         |                                       | solr@CORP.COM
          solr@CORP.COM     | SHORT         | RULE:[1:$1@$0](.*@CORP.COM)s/@.*//    | solr
          solr/h@CORP.COM   | SHORT         | RULE:[1:$1@$0](.*@CORP.COM)s/@.*//    | solr/h@CORP.COM
          nn/host@A.COM     | WITHOUT_REALM | RULE:[2:$1](nn)s/.+/hdfs/             | hdfs/host
          """)
  void aclNameFollowsTheNamesAndTheRules(
      String client, KerberosNames names, String rule, String aclName) {
    var settings =
        new KerberosSettings(
            KerberosPrincipal.parse("zookeeper/zk@A.COM").orElseThrow(),
            "keys",
            names,
            Stream.ofNullable(rule)
                .map(text -> AuthToLocalRule.parse(text).orElseThrow())
                .toList());

    assertThat(settings.aclNameOf(KerberosPrincipal.parse(client).orElseThrow()))
        .isEqualTo(aclName);
  }
}
