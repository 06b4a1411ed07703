package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the conventions of the member scripts that ShellCheck cannot. */
class ScriptVariablesTest {
  private static final String SET_BY_POD_OR_SHELL =
      "(QUORATE|POD|ZOO|JAVA|JDK)_.*|BASH.*|EUID|LINENO|SECONDS";

  /** ShellCheck assumes that every upper-case variable comes from the environment. */
  @Test
  void everyConstantIsAssigned() {
    assertThat(find("\\$\\{?([A-Z][A-Z_]+)", _ -> true))
        .filteredOn(name -> !name.matches(SET_BY_POD_OR_SHELL))
        .isNotEmpty()
        .isSubsetOf(find("\\b([A-Z_]+)=", _ -> true));
  }

  @Test
  void onlyOneScriptSpellsOutPaths() {
    var literalPath =
        "\\$\\{?(?:data|log|conf|volume|folder|QUORATE_(?:RUN|DATA)_DIR)[:\\-}\"]*/(\\w[\\w.-]*)";

    assertThat(find(literalPath, script -> !script.equals("files.sh"))).containsOnly("version-2");
  }

  private static List<String> find(String regex, Predicate<String> scripts) {
    return MemberScripts.fromClasspath().files().entrySet().stream()
        .filter(file -> file.getKey().endsWith(".sh") && scripts.test(file.getKey()))
        .flatMap(file -> Pattern.compile(regex).matcher(file.getValue()).results())
        .map(match -> match.group(1))
        .toList();
  }
}
