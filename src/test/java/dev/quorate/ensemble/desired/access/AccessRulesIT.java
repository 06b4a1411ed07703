package dev.quorate.ensemble.desired.access;

import static dev.quorate.ensemble.desired.access.AccessModel.OWNER;
import static dev.quorate.ensemble.desired.access.Client.resultOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.apache.zookeeper.ZooDefs.Ids.READ_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.tenant.acl.SubtreeRule;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.SuperuserAccess;
import dev.quorate.testing.SyncGuard;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests which records a member trusts, and what happens to open connections when they change. */
@Execution(ExecutionMode.SAME_THREAD)
class AccessRulesIT {
  private static final String PARENT = "/zookeeper/quorate";
  private static final String CHILD = "/orders/child";
  private static final byte[] DATA = {};

  private static BareEnsemble ensemble;
  private static ZooKeeperProcess server;
  private static SuperuserAccess access;

  private final List<Client> clients = new ArrayList<>();
  private Client superuser;
  private Client anonymous;
  private Client owner;

  @BeforeAll
  static void startServer() {
    ensemble =
        BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0, SuperuserAccess.SETTING);
    server = ensemble.server(1);
    SyncGuard.start(server);
    ensemble.awaitServing(server);
    access = SuperuserAccess.to(server);
  }

  @AfterAll
  static void stopServer() {
    access.close();
    ensemble.close();
  }

  @BeforeEach
  void createSubtree() throws Exception {
    superuser = connect(Client.SUPERUSER);
    anonymous = connect();
    owner = connect(OWNER);
    owner.create("/orders", DATA, acl(OWNER), CreateMode.PERSISTENT);
    owner.create(CHILD, DATA, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  @AfterEach
  void deleteData() throws Exception {
    for (var client : clients) {
      client.close();
    }
    access.session().deleteRecursively(PARENT);
    access.session().deleteRecursively("/orders");
  }

  @Test
  void ruleAndGateApplyToAnOpenConnectionAtOnce() throws Exception {
    assertThat(read(anonymous)).isEqualTo(Code.OK);

    access.records().setRule("/orders", SubtreeRule.EVERYTHING);
    assertThat(read(anonymous)).isEqualTo(Code.NOAUTH);
    assertThat(read(owner)).isEqualTo(Code.OK);

    superuser.setACL("/orders", acl(Client.digest("successor")), -1);
    assertThat(read(owner)).isEqualTo(Code.NOAUTH);

    access.records().setRule("/orders", SubtreeRule.TOP);
    assertThat(read(anonymous)).isEqualTo(Code.OK);
  }

  @Test
  void revokedConnectionGainsNothingFromMoreOrFewerLogins() throws Exception {
    var successor = Client.digest("successor");
    superuser.setACL("/orders", acl(OWNER, successor), -1);
    access.records().setRule("/orders", SubtreeRule.EVERYTHING);
    assertThat(read(owner)).isEqualTo(Code.OK);

    access.revoke(Client.text(OWNER));
    assertThat(read(owner)).isEqualTo(Code.NOAUTH);
    assertThat(resultOf(() -> owner.getChildren("/", false))).isEqualTo(Code.NOAUTH);

    owner.addLogin(successor);
    assertThat(read(owner)).isEqualTo(Code.NOAUTH);
    assertThat(read(connect())).isEqualTo(Code.NOAUTH);
    assertThat(read(connect(successor))).isEqualTo(Code.OK);
  }

  /** Each login is hashed for each operation, on a thread that all writes share. */
  @Test
  void connectionWithTooManyLoginsIsDenied() throws Exception {
    access.revoke(Client.text(Client.digest("former")));
    for (int i = 0; i < 31; i++) {
      anonymous.addLogin(Client.digest("name-" + i));
    }
    assertThat(read(anonymous)).isEqualTo(Code.OK);

    anonymous.addLogin(Client.digest("one-more"));
    assertThat(read(anonymous)).isEqualTo(Code.NOAUTH);
  }

  @Test
  void onlyTheSuperuserDeletesAnEmptyTopLevelZnode() throws Exception {
    access.records().setRule("/orders", SubtreeRule.TOP);
    owner.delete(CHILD, -1);

    assertThat(resultOf(() -> anonymous.delete("/orders", -1))).isEqualTo(Code.NOAUTH);
    assertThat(resultOf(() -> owner.delete("/orders", -1))).isEqualTo(Code.NOAUTH);
    assertThat(resultOf(() -> superuser.delete("/orders", -1))).isEqualTo(Code.OK);
  }

  @Test
  void nestedRuleDoesNotOpenTheCreationAndDeletionOfItsOwnZnode() throws Exception {
    access.records().setRule("/orders", SubtreeRule.EVERYTHING);
    access.records().setRule(CHILD + "/free", SubtreeRule.OPEN);
    var create = Op.create(CHILD + "/free", DATA, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    var delete = Op.delete(CHILD + "/free", -1);

    assertThat(resultOf(() -> Operation.multi(anonymous, create))).isEqualTo(Code.NOAUTH);
    assertThat(resultOf(() -> Operation.multi(owner, create))).isEqualTo(Code.OK);
    assertThat(resultOf(() -> Operation.multi(anonymous, delete))).isEqualTo(Code.NOAUTH);
    assertThat(resultOf(() -> Operation.multi(owner, delete))).isEqualTo(Code.OK);
  }

  @Test
  void missingZnodeIsNoGate() throws Exception {
    access.session().deleteRecursively("/orders");
    access.records().setRule("/orders", SubtreeRule.EVERYTHING);

    anonymous.multi(
        List.of(
            Op.create("/orders", DATA, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
            Op.create(CHILD, DATA, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));

    assertThat(read(anonymous)).isEqualTo(Code.OK);
  }

  /** ZooKeeper checks a reconfig without a path. */
  @Test
  void revocationAppliesToAReconfig() throws Exception {
    superuser.setACL(ZooDefs.CONFIG_NODE, OPEN_ACL_UNSAFE, -1);
    access.records().setRule("/orders", SubtreeRule.EVERYTHING);
    access.revoke(Client.text(OWNER));
    var line = new String(superuser.getConfig(false, null), UTF_8).split("\n", -1)[0];

    assertThat(resultOf(() -> owner.reconfigure(line, null, null, -1, null)))
        .isEqualTo(Code.NOAUTH);
    assertThat(resultOf(() -> anonymous.reconfigure(line, null, null, -1, null)))
        .isEqualTo(Code.OK);
  }

  @Test
  void recordsThatAClientHasWrittenAreIgnored() throws Exception {
    for (var name : List.of("", "/access", "/access/subtrees", "/access/subtrees/orders")) {
      anonymous.create(
          PARENT + name, "Everything".getBytes(UTF_8), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    assertThat(read(anonymous)).isEqualTo(Code.OK);

    anonymous.setACL(PARENT, READ_ACL_UNSAFE, -1);
    assertThat(read(anonymous)).isEqualTo(Code.OK);

    access.records().setRule("/orders", SubtreeRule.EVERYTHING);
    assertThat(read(anonymous)).isEqualTo(Code.NOAUTH);
  }

  @Test
  void copyOfTheRevocationsIsNoRecord() throws Exception {
    var fingerprint = SuperuserAccess.fingerprint(Client.text(OWNER));
    new OperatorZnodes(access.session())
        .write(RecordKeys.REVOCATIONS, "default.owner {\"logins\":[\"" + fingerprint + "\"]}");

    assertThat(read(owner)).isEqualTo(Code.OK);
  }

  private Client connect(Id... logins) throws Exception {
    clients.add(Client.connect(server, List.of(logins)));
    return clients.getLast();
  }

  private static List<ACL> acl(Id... logins) {
    var acl = new ArrayList<ACL>();
    List.of(logins).forEach(login -> acl.add(new ACL(Perms.ALL, login)));
    return acl;
  }

  private static Code read(Client client) throws InterruptedException {
    return resultOf(() -> client.getData(CHILD, false, null));
  }
}
