package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.Yaml;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Set;

/** Describes the data of objects and servers in a form that is equal for equal specs. */
final class ObjectData {

  private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----";

  /** These entries have times and hashes. */
  private static final Set<String> HISTORIES =
      Set.of(RecordKeys.REVISIONS_JSON, RecordKeys.JOIN_STARTED);

  private ObjectData() {}

  static JsonNode of(HasMetadata object) {
    var data = JsonNodeFactory.instance.objectNode();
    switch (object) {
      case ConfigMap configMap -> configMap.getData().forEach((key, text) -> put(data, key, text));
      case Secret secret ->
          SecretData.decodeAll(secret.getData())
              .forEach((key, text) -> data.put(key, describeSecret(key, text)));
      default -> {}
    }
    return data;
  }

  private static void put(ObjectNode data, String key, String text) {
    if (key.equals(RecordKeys.SPEC_JSON)) {
      data.set(key, Yaml.parse(ObjectNode.class, "%s", text));
    } else if (!HISTORIES.contains(key)) {
      data.put(key, text);
    }
  }

  /** Keys and passwords are random, but a certificate has the names that the spec asks for. */
  private static String describeSecret(String key, String text) {
    if (key.equals(ResourceKeys.KRB5_CONF)) {
      return text;
    }
    if (!text.contains(CERTIFICATE) || key.equals(ResourceKeys.RECENT_SERVER_CERTS)) {
      return "present";
    }
    var pem = text.substring(text.indexOf(CERTIFICATE)).getBytes(StandardCharsets.UTF_8);
    try {
      var certificate =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(pem));
      return Objects.toString(certificate.getSubjectAlternativeNames());
    } catch (CertificateException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the version and the settings that a server reports to a client. */
  static JsonNode ofServer(String address) {
    var data = JsonNodeFactory.instance.objectNode();
    MemberModes.settings(address).forEach(data::put);
    // The listening addresses differ for every pod.
    data.remove(Set.of("clientPortAddress", "secureClientPortAddress"));
    var srvr = MemberModes.query(address, FourLetterCommand.SRVR);
    return data.put("release", srvr.lines().findFirst().orElse(""));
  }
}
