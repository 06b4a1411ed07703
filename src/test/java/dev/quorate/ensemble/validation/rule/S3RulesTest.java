package dev.quorate.ensemble.validation.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.S3Spec;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.testing.Yaml;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which buckets, endpoints and proxies are accepted. */
class S3RulesTest {
  private static List<String> violations(String fields) {
    var report = new ValidationReport();
    S3Rules.check("s3", Yaml.parse(S3Spec.class, "{%s}", fields), report);
    return report.violations().stream().map(violation -> violation.message()).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bucket: ZkBackups, endpoint: 'https://s3'",
        "bucket: zk_backups, endpoint: 'https://s3'",
        "bucket: backups, endpoint: 'https://s3/storage/v1/s3/'",
        "bucket: backups, endpoint: 'https://backups'",
        "bucket: backups, proxy: {url: ' http://proxy:3128/ ', secretName: proxy}",
        "bucket: backups, proxy: {url: 'https://[fd00::1]:443'}"
      })
  void accepts(String fields) {
    assertThat(violations(fields)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          bucket: 's3://backups'                                          | s3.bucket           | without s3://
          bucket: ZkBackups                                               | s3.bucket           | capitals or underscores
          bucket: a_b, endpoint: 'https://s3', forcePathStyle: false      | s3.bucket           | forcePathStyle
          bucket: backups, endpoint: 'https://s3/backups'                 | s3.endpoint         | without the bucket
          bucket: backups, endpoint: 'https://s3/a/../b'                  | s3.endpoint         | not a valid
          bucket: backups, endpoint: 'https://s3:port'                    | s3.endpoint         | not a valid
          bucket: backups, proxy: {}                                      | s3.proxy.url        | host and a port
          bucket: backups, proxy: {url: 'proxy:3128'}                     | s3.proxy.url        | http://
          bucket: backups, proxy: {url: 'http://proxy'}                   | s3.proxy.url        | port
          bucket: backups, proxy: {url: 'http://proxy:99999'}             | s3.proxy.url        | port
          bucket: backups, proxy: {url: 'http://me:hunter2@proxy:3128'}   | s3.proxy.url        | proxy.secretName
          bucket: backups, proxy: {url: 'http://p:1', secretName: ns/one} | s3.proxy.secretName | object name
          """)
  void rejects(String fields, String field, String text) {
    assertThat(violations(fields))
        .singleElement()
        .asString()
        .startsWith(field + ": ")
        .contains(text)
        .doesNotContain("hunter2");
  }
}
