package dev.faultline.cli.program;

import dev.faultline.check.Model;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** A service that only a test's class path declares. */
public final class Pings implements Service {

  @About("Asks for an echo.")
  public record Ping() {}

  @Override
  public String name() {
    return "pings";
  }

  @Override
  public String about() {
    return "Echoes.";
  }

  @Override
  public List<Service.Kind> kinds() {
    return List.of(Service.Kind.writing("ping", Ping.class, Share.ALL, choose -> new Ping()));
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
