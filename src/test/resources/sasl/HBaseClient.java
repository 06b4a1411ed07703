import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.zookeeper.ZKWatcher;

/** Creates HBase's base znodes as a master does, with the settings of docs/how-to/sasl.md. */
class HBaseClient {
  public static void main(String[] arguments) throws Exception {
    var settings = HBaseConfiguration.create();
    settings.set("hbase.zookeeper.quorum", Files.readString(Path.of("ZOOKEEPER_HOSTS")));
    settings.set("zookeeper.znode.parent", Files.readString(Path.of("ZOOKEEPER_CHROOT")));
    settings.set("hbase.security.authentication", "kerberos");
    settings.set("hbase.superuser", "hbase");
    new ZKWatcher(settings, "master", null, true).close();
  }
}
