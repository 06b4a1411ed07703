package dev.quorate.ensemble.desired.config;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.desired.object.PropertiesText;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configuration files and scripts that a member reads when it starts. Each distinct content
 * gets its own immutable ConfigMap, so a crashed container restarts with the files that its pod was
 * created with, even if the spec has changed since.
 *
 * @param hash the hash of all contents, which determines the name of the ConfigMap
 * @param revisionHash the input to the revision (the hash whose change restarts members); it omits
 *     the parts whose change must not restart members
 */
public record ConfigFiles(SortedMap<String, String> contents, String hash, String revisionHash) {
  static final String LOGBACK_XML = "logback.xml";
  public static final String JAVA_SECURITY = "java.security";

  public static ConfigFiles of(Ensemble ensemble, Security security, MemberScripts memberScripts) {
    var contents =
        contents(
            ZooCfg.of(ensemble, security),
            LogbackXml.of(ensemble.logging(), ensemble.config()),
            memberScripts.files());
    var revisionContents =
        contents(
            FrozenRevisionInputs.zooCfg(ensemble, security),
            FrozenRevisionInputs.logbackXml(ensemble.logging()),
            memberScripts.revisionInputs());
    if (security.auth().servesSasl()) {
      var jaas = AuthConfig.serverSection(ensemble);
      contents.put(ResourceKeys.JAAS_CONF, jaas);
      revisionContents.put(ResourceKeys.JAAS_CONF, jaas);
    }
    contents.put("extension.jar.base64", memberScripts.extension());
    return new ConfigFiles(contents, Fingerprint.of(contents), Fingerprint.of(revisionContents));
  }

  private static SortedMap<String, String> contents(
      String zooCfg, String logbackXml, SortedMap<String, String> scripts) {
    var contents = new TreeMap<String, String>();
    contents.put(ResourceKeys.ZOO_CFG, zooCfg);
    contents.put(LOGBACK_XML, logbackXml);
    contents.put(JAVA_SECURITY, javaSecurity());
    contents.putAll(scripts);
    return contents;
  }

  /**
   * Keeps the JVM's DNS cache short (in seconds), because a pod's address changes with every
   * restart.
   */
  private static String javaSecurity() {
    var properties = new TreeMap<String, String>();
    properties.put("networkaddress.cache.ttl", "5");
    properties.put("networkaddress.cache.negative.ttl", "0");
    return PropertiesText.render(properties);
  }

  public String configMapName(Ensemble ensemble) {
    return ensemble.names().revisionConfigMap(hash);
  }

  public ConfigMap toConfigMap(Ensemble ensemble) {
    return new ConfigMapBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, configMapName(ensemble)))
        .withData(contents)
        .withImmutable(true)
        .build();
  }
}
