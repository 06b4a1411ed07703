package dev.quorate.ensemble.desired;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.ScriptedEnsemble;
import dev.quorate.testing.ScriptedMember;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs the first member of a rendered ensemble as its pod would, with local directories in place of
 * volume mounts.
 */
final class RenderedMember {
  private final DesiredResources desired;
  private final ScriptedEnsemble pods;
  private final ScriptedMember member;

  RenderedMember(Ensemble ensemble, ScriptedEnsemble pods) throws IOException {
    this.desired =
        Renderings.of(ensemble, Topologies.forming(ensemble), MemberScripts.fromClasspath());
    this.pods = pods;
    this.member = pods.voter(0);
    write(desired.configuration().getData(), pods.configDir());
    write(desired.membership().getData(), pods.membership());
    var secret = SuperuserSecret.of(ensemble, ScriptedEnsemble.PASSWORD).getData();
    var digest = new String(Base64.getDecoder().decode(secret.get(ResourceKeys.DIGEST)), UTF_8);
    write(Map.of(ResourceKeys.DIGEST, digest), pods.superuserDir());
    Files.createDirectories(member.dataLogDir());
    server().getEnv().stream().filter(v -> v.getValue() != null).forEach(this::setEnv);
    member.bootstrapping();
  }

  ScriptedMember member() {
    return member;
  }

  String file(String name) {
    return desired.configuration().getData().get(name);
  }

  private Container server() {
    return desired.voters().getSpec().getTemplate().getSpec().getContainers().getFirst();
  }

  private static void write(Map<String, String> files, Path folder) throws IOException {
    for (var file : files.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
  }

  private void setEnv(EnvVar variable) {
    member.withEnv(variable.getName(), withLocalPaths(variable.getValue()));
  }

  /** Replaces all mount paths with their local directories in a single pass. */
  private String withLocalPaths(String value) {
    var home = member.dataDir().getParent();
    var folders = new EnumMap<MemberMount, Path>(MemberMount.class);
    folders.put(MemberMount.DATA, member.dataDir());
    folders.put(MemberMount.DATALOG, member.dataLogDir());
    folders.put(MemberMount.CONFIG, pods.configDir());
    folders.put(MemberMount.MEMBERSHIP, pods.membership());
    folders.put(MemberMount.SUPERUSER, pods.superuserDir());
    folders.put(MemberMount.TMP, home.resolve("run"));
    folders.put(MemberMount.LOGS, home.resolve("logs"));
    var byPath =
        folders.entrySet().stream()
            .collect(Collectors.toMap(e -> e.getKey().path(), e -> e.getValue().toString()));
    var paths = byPath.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
    return Pattern.compile("(?<![\\w./-])(" + paths + ")(?![\\w.-])")
        .matcher(value)
        .replaceAll(found -> Matcher.quoteReplacement(byPath.get(found.group(1))));
  }
}
