package dev.faultline.maelstrom.workload;

import dev.faultline.check.Validation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The workload {@code echo}. */
public final class EchoWorkload implements MaelstromWorkload {
  private static final int PAYLOADS = 128;

  @About("Asks a node to send a text back.")
  public record Echo(@About("The text.") String text) {}

  /** The value that came back, as JSON. */
  public record Echoed(String json) {}

  private final List<NodeId> nodes;

  public EchoWorkload() {
    this(List.of());
  }

  private EchoWorkload(List<NodeId> nodes) {
    this.nodes = nodes;
  }

  @Override
  public EchoWorkload forNodes(List<NodeId> all) {
    return new EchoWorkload(all);
  }

  @Override
  public String name() {
    return "echo";
  }

  @Override
  public String about() {
    return "Maelstrom's workload in which a node sends each text back.";
  }

  @Override
  public List<Kind> kinds() {
    return List.of(
        Kind.writing(
            "echo",
            Echo.class,
            new Share(1),
            choose -> new Echo("Please echo " + (choose.number(PAYLOADS) - 1))));
  }

  @Override
  public Optional<Class<?>> resultType() {
    return Optional.of(Echoed.class);
  }

  @Override
  public ClientSession newSession() {
    ReplySchema schema = ReplySchema.of("echo_ok").with("echo", Schema.ANY);
    return operation ->
        Step.call(
            Json.body("echo").put("echo", ((Echo) operation).text()),
            schema,
            reply -> Step.ok(new Echoed(Json.write(reply.get("echo")))));
  }

  @Override
  public List<Validation> checks() {
    return List.of(new EchoCheck(nodes));
  }
}
