package dev.quorate.cli.storageversion;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ManagedFieldsConverterTest {
  private static final YAMLMapper YAML = new YAMLMapper();

  @Test
  void everyManagerKeepsExactlyItsFieldsAfterConversion() throws IOException {
    var before =
        """
        - {manager: edit, operation: Update, apiVersion: g/v1, fieldsV1: {"f:spec": {"f:jvm": {}, "f:paused": {}}}}
        - {manager: edit, operation: Update, apiVersion: g/v2, fieldsV1: {"f:spec": {"f:jvm": {"f:heap": {}}}}}
        - {manager: edit, operation: Update, apiVersion: g/v1, subresource: scale, fieldsV1: {"f:spec": {"f:replicas": {}}}}
        - {manager: edit, operation: Apply, apiVersion: g/v1, fieldsV1: {"f:spec": {"f:image": {}}}}
        """;
    var after =
        """
        - {manager: edit, operation: Update, apiVersion: g/v2, fieldsV1: {"f:spec": {"f:jvm": {".": {}, "f:heap": {}}, "f:paused": {}}}}
        - {manager: edit, operation: Update, apiVersion: g/v2, subresource: scale, fieldsV1: {"f:spec": {"f:replicas": {}}}}
        - {manager: edit, operation: Apply, apiVersion: g/v2, fieldsV1: {"f:spec": {"f:image": {}}}}
        """;

    JsonNode rewritten = ManagedFieldsConverter.convertTo("g/v2", YAML.readTree(before));

    assertThat(rewritten).isEqualTo(YAML.readTree(after));
  }
}
