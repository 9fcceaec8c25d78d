package dev.faultline.protocols.balancer;

import dev.faultline.check.Model;
import dev.faultline.random.Distribution;
import dev.faultline.service.Key;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Durations;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The service {@code requests}: stateless work that any server can do. */
public final class RequestsService implements Service {
  public static final String NAME = "requests";

  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "request", Request.class, new Share(1), choose -> new Request(choose.work())),
          Kind.writing(
              "lookup",
              Lookup.class,
              Share.NONE,
              choose -> new Lookup(choose.key(), choose.work())),
          Kind.writing(
              "critical", Critical.class, Share.NONE, choose -> new Critical(choose.work())),
          Kind.writing(
              "background", Background.class, Share.NONE, choose -> new Background(choose.work())));

  public sealed interface Operation {
    Duration work();
  }

  @About("A request that occupies one worker of a server.")
  public record Request(@About("the service time on a server of speed 1") Duration work)
      implements Operation {
    @Override
    public String toString() {
      return "Request[work=" + Durations.format(work) + "]";
    }
  }

  @About("A request with a key, which hash-based policies use to pick the server.")
  public record Lookup(
      @Key @About("the routing key") String key,
      @About("the service time on a server of speed 1") Duration work)
      implements Operation {
    @Override
    public String toString() {
      return "Lookup[key=" + key + ", work=" + Durations.format(work) + "]";
    }
  }

  @About("A request that servers shed last.")
  public record Critical(@About("the service time on a server of speed 1") Duration work)
      implements Operation {
    @Override
    public String toString() {
      return "Critical[work=" + Durations.format(work) + "]";
    }
  }

  @About("A request that servers shed first.")
  public record Background(@About("the service time on a server of speed 1") Duration work)
      implements Operation {
    @Override
    public String toString() {
      return "Background[work=" + Durations.format(work) + "]";
    }
  }

  public record Served() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Requests that any server can serve, each with its amount of work.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }

  @Override
  public Optional<Distribution> usualWork() {
    return Optional.of(new Distribution.Exponential(Duration.ofMillis(10)));
  }
}
