package dev.faultline.protocols.link;

import dev.faultline.check.Model;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code link}: an application that sends messages to one peer. */
public final class LinkWorkloadService implements Service {
  public static final String NAME = "link";

  @About("Sends a message, and waits until it and all earlier ones are acknowledged.")
  public record Send(@About("the message, any text") String text) {}

  /** The result of a send. */
  public record Delivered() {}

  private static final List<Kind> KINDS =
      List.of(Kind.writing("send", Send.class, new Share(1), choose -> new Send(choose.unique())));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Messages that each client sends to one receiver, in order.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
