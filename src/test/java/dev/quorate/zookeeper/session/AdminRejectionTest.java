package dev.quorate.zookeeper.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.zookeeper.session.AdminResult.OutcomeUnknown;
import dev.quorate.zookeeper.session.AdminResult.Rejected;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that only errors after which the request was certainly not applied count as rejections. */
class AdminRejectionTest {

  @ParameterizedTest
  @CsvSource({
    "BADVERSION, BAD_VERSION",
    "NEWCONFIGNOQUORUM, NEW_CONFIG_NO_QUORUM",
    "RECONFIGINPROGRESS, RECONFIG_IN_PROGRESS",
    "NOAUTH, NO_AUTH",
    "AUTHFAILED, NO_AUTH",
    "BADARGUMENTS, BAD_ARGUMENTS",
    "RECONFIGDISABLED, RECONFIG_DISABLED",
    "UNIMPLEMENTED, UNIMPLEMENTED",
    "NOTREADONLY, READ_ONLY",
    "THROTTLEDOP, THROTTLED"
  })
  void definiteErrorCodeIsARejection(Code code, AdminRejection adminRejection) {
    var error = KeeperException.create(code, "/zookeeper/config");

    assertThat(CuratorAdminSession.toResult(error))
        .isEqualTo(
            new Rejected<>(
                adminRejection, adminRejection.explanation() + " (" + error.getMessage() + ")"));
  }

  @ParameterizedTest
  @EnumSource(
      value = Code.class,
      names = {
        "CONNECTIONLOSS",
        "SESSIONEXPIRED",
        "SESSIONMOVED",
        "OPERATIONTIMEOUT",
        "REQUESTTIMEOUT",
        "SYSTEMERROR",
        "RUNTIMEINCONSISTENCY",
        "MARSHALLINGERROR"
      })
  void ambiguousErrorCodeIsAnUnknownOutcome(Code code) {
    assertThat(CuratorAdminSession.toResult(KeeperException.create(code)))
        .isInstanceOf(OutcomeUnknown.class);
  }
}
