package dev.faultline.standin;

import dev.faultline.standin.support.Arguments;
import dev.faultline.standin.support.Library;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * Apache Kafka itself, as one node that is both broker and controller and syncs each record. It
 * needs {@code kafka_2.13} on the class path.
 */
@API(status = API.Status.STABLE)
public final class Kafka {

  private Kafka() {}

  /**
   * Starts the broker.
   *
   * @param args optionally {@code --port=9092}, topics as {@code NAME} or {@code NAME:PARTITIONS},
   *     and broker settings as {@code KEY=VALUE}
   */
  public static void main(String[] args) throws Exception {
    Library.KAFKA.require();
    Arguments arguments = new Arguments(args, 9092, Map.of());
    new KafkaBroker(arguments.port(), arguments.operands()).start();
  }
}
