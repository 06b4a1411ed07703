import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.apache.storm.StormSubmitter;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;

/** A Storm topology whose spout emits each number until a bolt has stored it. */
public final class NumberTopology {
  public static void main(String[] arguments) throws Exception {
    var topology = new TopologyBuilder();
    topology.setSpout("numbers", new NumberSpout()).setMaxSpoutPending(1);
    topology.setBolt("store", new StoreBolt()).shuffleGrouping("numbers");
    StormSubmitter.submitTopology("numbers", Map.of(), topology.createTopology());
  }

  private static void append(String file, Object line) {
    try {
      var path = Path.of(System.getenv("WORK"), file);
      Files.writeString(path, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class NumberSpout extends BaseRichSpout {
    private SpoutOutputCollector output;
    private long next;

    @Override
    public void open(Map<String, Object> config, TopologyContext context, SpoutOutputCollector to) {
      long process = ProcessHandle.current().pid();
      append("workers", process);
      next = process * 1_000_000; // Each worker process has different numbers.
      output = to;
    }

    @Override
    public void nextTuple() {
      output.emit(new Values(next), next);
    }

    @Override
    public void ack(Object number) {
      append("acknowledged", number);
      next++;
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("number"));
    }
  }

  private static final class StoreBolt extends BaseBasicBolt {
    @Override
    public void execute(Tuple tuple, BasicOutputCollector output) {
      append("stored", tuple.getValue(0));
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }
}
