import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.util.curator.ZKCuratorManager;

/** Creates a znode as YARN's ResourceManager does, with the settings of docs/how-to/sasl.md. */
class HadoopClient {
  public static void main(String[] arguments) throws Exception {
    var settings = new Configuration();
    settings.set("hadoop.zk.address", Files.readString(Path.of("connectString")));
    settings.set("hadoop.zk.acl", "sasl:yarn:cdrwa");
    var manager = new ZKCuratorManager(settings);
    try {
      manager.start();
      manager.create("/rmstore", ZKCuratorManager.getZKAcls(settings));
    } finally {
      manager.close();
    }
  }
}
