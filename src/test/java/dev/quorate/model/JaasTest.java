package dev.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the JDK reads every accepted password back unchanged. */
class JaasTest {
  private static final String CHARACTERS = "ab01 \"\\;={}$#/*'ä€n";

  @Test
  void acceptedPasswordsSurviveTheJdkParser(@TempDir Path folder) throws Exception {
    var random = new Random(7);
    var options = new TreeMap<String, String>();
    while (options.size() < 500) {
      var password =
          random
              .ints(1 + random.nextInt(8), 0, CHARACTERS.length())
              .mapToObj(i -> CHARACTERS.substring(i, i + 1))
              .collect(Collectors.joining());
      if (Jaas.findPasswordProblem(password).isEmpty()) {
        options.put("user_orders.shop-" + options.size(), password);
      }
    }
    var file =
        Files.writeString(
            folder.resolve("jaas.conf"), Jaas.section("Server", Jaas.DIGEST_MODULE, options));

    var parsed =
        Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()))
            .getAppConfigurationEntry("Server");

    assertThat(new TreeMap<String, Object>(parsed[0].getOptions())).isEqualTo(options);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"super", "", "a@B", "a/b", "a b", "quorate:operator", "${user.name}", "a\nb"})
  void unsafeLoginIsRejected(String login) {
    assertThat(Jaas.findLoginProblem(login)).isPresent();
  }
}
