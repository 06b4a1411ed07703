package dev.quorate.model.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostNameTest {
  @ParameterizedTest
  @CsvSource({
    "zk.example.com, zk.example.com",
    "' ZK.Example.com ', zk.example.com",
    "*.example.com, *.example.com",
    "localhost, localhost",
    "203.0.113.7, 203.0.113.7",
    "2001:DB8::7, 2001:db8:0:0:0:0:0:7"
  })
  void validHostIsNormalized(String input, String host) {
    assertThat(HostName.normalize(input)).hasValue(host);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "zk.example.com:2281",
        "https://zk.example.com",
        "zk..example.com",
        "203.0.113.777",
        "203.0.113",
        "203.0.113.7.",
        "-zk.example.com",
        "z k",
        "2001:db8::7::1"
      })
  void invalidHostIsRejected(String input) {
    assertThat(HostName.normalize(input)).isEmpty();
  }
}
