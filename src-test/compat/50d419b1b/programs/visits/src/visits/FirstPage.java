package visits;

import dev.faultline.protocols.mapreduce.job.KeyValue;
import dev.faultline.protocols.mapreduce.job.MapReduceJob;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

public final class FirstPage implements MapReduceJob {
  public String name() {
    return "first-page";
  }

  public KeyValue generate(RandomGenerator random) {
    return new KeyValue("user" + random.nextInt(50), "page" + random.nextInt(9));
  }

  public void reduce(String user, List<String> pages, BiConsumer<String, String> output) {
    output.accept(user, pages.getFirst());
  }
}
