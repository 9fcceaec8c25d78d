package dev.faultline.spark.shared;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;

/** Sends requests to worker JVMs on other machines. One thread calls all methods. */
public interface RemoteTaskRunner extends AutoCloseable {
  /**
   * A request to a worker.
   *
   * @param text one line
   * @param needsOwnJvm whether it runs in a new JVM, beside no other request
   */
  record Request(String text, boolean needsOwnJvm) implements Serializable {}

  /** The outcome of a request, with the worker's answer or a description of what happened. */
  record Reply(Status status, String text) implements Serializable {}

  /** How a request ended. */
  enum Status {
    ANSWERED,
    /** The worker JVM ended by itself without an answer. */
    JVM_LOST,
    /** The worker JVM was killed, or the executor of this request or a nearby one ended. */
    EXECUTOR_LOST,
    /** The cluster cannot run requests. */
    FAILED
  }

  /** Connects to the cluster, before any other call. */
  void connect() throws IOException;

  /** Unpacks a zip file into the workers' data folder before they receive any later request. */
  void ship(Path zip) throws IOException;

  /**
   * Returns how many requests can run at once.
   *
   * @throws IOException if the cluster has failed, or has had no executor for too long
   */
  int slots() throws IOException;

  /** Starts the requests. The index and the reply of each are passed on once, from any thread. */
  void submit(List<Request> requests, BiConsumer<Integer, Reply> replies) throws IOException;

  /** Cancels all requests that have no reply yet. */
  void cancelAll();

  @Override
  void close();
}
