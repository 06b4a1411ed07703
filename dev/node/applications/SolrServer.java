import java.util.EnumSet;
import javax.servlet.DispatcherType;
import org.apache.solr.servlet.CoreContainerProvider;
import org.apache.solr.servlet.SolrDispatchFilter;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.servlet.ServletContextHandler;

/** Runs Solr in Jetty. Solr's own start files are not published as Maven artifacts. */
public final class SolrServer {
  private SolrServer() {}

  public static void main(String[] arguments) throws Exception {
    var server = new Server(8983);
    var context = new ServletContextHandler(server, "/solr");
    context.addEventListener(new CoreContainerProvider());
    context.addFilter(SolrDispatchFilter.class, "/*", EnumSet.of(DispatcherType.REQUEST));
    server.setStopAtShutdown(true);
    server.start();
    server.join();
  }
}
