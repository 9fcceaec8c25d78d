package dev.faultline.maelstrom.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.process.NodeProcess;
import dev.faultline.maelstrom.process.ProcessOutput;
import dev.faultline.maelstrom.process.ProcessRequest;
import dev.faultline.maelstrom.process.ProcessResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node in Java, which stands in for a process. It answers {@code init} and {@code topology}
 * unless a test registers its own handlers, and exits on a request that has no handler.
 */
public final class FakeNode implements NodeProcess {
  /** A message that the node has received. */
  public record Request(String src, ObjectNode body, String line) {
    public JsonNode get(String field) {
      return body.path(field);
    }
  }

  private record Task(long due, long number, Runnable action) {}

  private final LaunchSpec spec;
  private final Map<String, Consumer<Request>> handlers = new HashMap<>();
  private final Map<Integer, Consumer<Request>> callbacks = new HashMap<>();
  private final Queue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::number));
  private final List<ProcessOutput> outputs = new ArrayList<>();
  private final Consumer<FakeNode> program;
  private ProcessRequest current = new ProcessRequest(0, 0, 0, Optional.empty());
  private SplittableRandom random = new SplittableRandom(0);
  private String id = "";
  private List<String> nodeIds = List.of();
  private String unterminated = "";
  private int counter;
  private boolean hasStarted;
  private boolean isClosed;

  FakeNode(LaunchSpec spec, Consumer<FakeNode> program) {
    this.spec = spec;
    this.program = program;
    on("init", request -> reply(request, Json.body("init_ok")));
    on("topology", request -> reply(request, Json.body("topology_ok")));
  }

  public FakeNode on(String type, Consumer<Request> handler) {
    handlers.put(type, handler);
    return this;
  }

  /** Registers a handler whose result is the body of the reply. */
  public FakeNode answer(String type, Function<Request, ObjectNode> handler) {
    return on(type, request -> reply(request, handler.apply(request)));
  }

  public void reply(Request request, ObjectNode body) {
    send(request.src(), body.deepCopy().set("in_reply_to", request.body().get("msg_id")));
  }

  public void send(String dest, ObjectNode body) {
    print(Json.write(Json.object().put("src", id).put("dest", dest).set("body", body)));
  }

  /** Sends a request, and passes its reply or error to a callback. It never times out. */
  public void call(String dest, ObjectNode body, Consumer<Request> callback) {
    callbacks.put(++counter, callback);
    send(dest, body.deepCopy().put("msg_id", counter));
  }

  public void after(Duration delay, Runnable action) {
    tasks.add(new Task(current.nanoTime() + delay.toNanos(), ++counter, action));
  }

  public void every(Duration period, Runnable action) {
    after(
        period,
        () -> {
          action.run();
          every(period, action);
        });
  }

  public void print(String line) {
    outputs.add(new ProcessOutput.Stdout(line));
  }

  public void printWithoutNewline(String text) {
    unterminated += text;
  }

  @Override
  public String unterminatedOutput() {
    return unterminated;
  }

  public void log(String line) {
    outputs.add(new ProcessOutput.Stderr(line));
  }

  public void end(EndCause cause, String reason) {
    outputs.add(new ProcessOutput.Ended(cause, reason));
  }

  public String id() {
    return id;
  }

  public List<String> nodeIds() {
    return nodeIds;
  }

  /** Returns the other nodes. */
  public List<String> peers() {
    return nodeIds.stream().filter(node -> !node.equals(id)).toList();
  }

  public RandomGenerator random() {
    return random;
  }

  public long wallClockNanos() {
    return current.wallClockNanos();
  }

  public LaunchSpec spec() {
    return spec;
  }

  public boolean isClosed() {
    return isClosed;
  }

  @Override
  public ProcessResponse handle(ProcessRequest request) {
    assertThat(isClosed).as("the process has been closed").isFalse();
    current = request;
    random = new SplittableRandom(request.seed());
    outputs.clear();
    request.line().ifPresent(this::receive);
    while (!tasks.isEmpty() && tasks.element().due() <= request.nanoTime()) {
      tasks.remove().action().run();
    }
    return new ProcessResponse(
        List.copyOf(outputs),
        tasks.isEmpty() ? OptionalLong.empty() : OptionalLong.of(tasks.element().due()));
  }

  private void receive(String line) {
    JsonNode message = Json.parse(line);
    Request request =
        new Request(message.get("src").asString(), (ObjectNode) message.get("body"), line);
    if (!hasStarted) {
      hasStarted = true;
      id = request.get("node_id").asString();
      nodeIds = request.get("node_ids").valueStream().map(JsonNode::asString).toList();
      program.accept(this);
    }
    String type = request.get("type").asString("");
    Consumer<Request> callback =
        request.get("in_reply_to").isInt()
            ? callbacks.remove(request.get("in_reply_to").intValue())
            : null;
    Consumer<Request> handler = callback != null ? callback : handlers.get(type);
    if (handler != null) {
      handler.accept(request);
    } else if (!request.body().has("in_reply_to")) {
      end(EndCause.EXIT, "has no handler for " + type);
    }
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
