package dev.faultline.protocols.blocks.files;

import dev.faultline.check.Model;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Service;
import dev.faultline.service.Service.Kind;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The service {@code files}. It has no model, because the invariants of the block store check each
 * call and each block.
 */
public final class FileService implements Service, DefaultTimeout {
  public static final String NAME = "files";

  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "write",
              FileOperation.Write.class,
              new Share(0.25),
              choose -> new FileOperation.Write(choose.key(), choose.unique())),
          Kind.writing(
              "append",
              FileOperation.Append.class,
              new Share(0.25),
              choose -> new FileOperation.Append(choose.key(), choose.unique())),
          Kind.reading(
              "read",
              FileOperation.Read.class,
              new Share(0.4),
              choose -> new FileOperation.Read(choose.key())),
          Kind.writing(
              "delete",
              FileOperation.Delete.class,
              new Share(0.02),
              choose -> new FileOperation.Delete(choose.key())),
          Kind.reading(
              "fetch",
              FileOperation.Fetch.class,
              new Share(0.08),
              choose -> new FileOperation.Fetch(choose.number(Integer.MAX_VALUE))));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Files that are written, extended, read and deleted as replicated blocks.";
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
  public boolean refuses() {
    return true;
  }

  /** Leaves time for a block at the default disk bandwidth, after two socket timeouts of 60 s. */
  @Override
  public Duration defaultTimeout() {
    return Duration.ofMinutes(3);
  }
}
