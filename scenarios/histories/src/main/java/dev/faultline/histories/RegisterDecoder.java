package dev.faultline.histories;

import dev.faultline.histories.syntax.Interner;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Outcome;
import dev.faultline.service.RegisterModel;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decodes read, write and cas. The model holds each value as its EDN text, and nil is a value. */
final class RegisterDecoder implements JepsenOperationDecoder {
  private static final String ONLY_KEY = "";
  private static final Record READ = new RegisterOperation.Read();
  private static final Outcome<?> WRITTEN = new Outcome.Ok<>(new RegisterResult.Written());

  private final Interner interner = new Interner();
  private final boolean hasCas;
  private final boolean failedCasCompared;
  private final InitialRegisterValue initial;

  RegisterDecoder(boolean hasCas, HistoryReaderOptions options, HistoryParseWarnings warnings) {
    this.hasCas = hasCas;
    failedCasCompared = options.format == HistoryFormat.ETCD_LOG;
    initial = new InitialRegisterValue(options, warnings);
  }

  @Override
  public Record request(Event event) {
    return switch (event.function()) {
      case "read" -> READ;
      case "write" -> new RegisterOperation.Write(written(event, event.value()));
      case "cas" -> {
        ParsedValueHelpers.require(
            hasCas, "f: expected 'read' or 'write', got 'cas'; use --model cas-register");
        List<?> pair =
            ParsedValueHelpers.tuple(event.value(), 2, "[expected new] as the value of cas");
        yield new RegisterOperation.CompareAndSet(text(pair.get(0)), written(event, pair.get(1)));
      }
      default ->
          throw hasCas
              ? JepsenOperationDecoder.unknownFunction(event, "read", "write", "cas")
              : JepsenOperationDecoder.unknownFunction(event, "read", "write");
    };
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    if (request instanceof RegisterOperation.Read) {
      initial.read(event, ONLY_KEY, event.value());
      return found(event.value());
    }
    requireSameArgument(request, event);
    if (!(request instanceof RegisterOperation.CompareAndSet cas)) {
      return WRITTEN;
    }
    if (cas.expected().equals("0")) {
      initial.read(event, ONLY_KEY, 0L);
    }
    return new Outcome.Ok<>(new RegisterResult.Swapped(true));
  }

  /** In the etcd logs, as Porcupine reads them, a cas that fails without an error did compare. */
  @Override
  public Outcome<?> fail(Record request, Event event) {
    boolean mismatch =
        failedCasCompared
            && request instanceof RegisterOperation.CompareAndSet
            && event.value() instanceof List<?>
            && event.fields().get("error") == null;
    return mismatch ? new Outcome.Ok<>(new RegisterResult.Swapped(false)) : FAILED;
  }

  @Override
  public NilRegisterReads nilReads() {
    Outcome<?> nil = found(null);
    // Unlike an unknown outcome, a failure does not end the session.
    return new NilRegisterReads(
        initial.hasNilReads(), outcome -> outcome.equals(nil) ? FAILED : outcome);
  }

  @Override
  public HistorySpecification specification() {
    return HistorySpecification.of(
        new RegisterModel(Optional.of(text(initial.get()))).withBriefDescriptions());
  }

  private Outcome<?> found(@Nullable Object value) {
    return new Outcome.Ok<>(new RegisterResult.Found(Optional.of(text(value))));
  }

  private String written(Event event, @Nullable Object value) {
    initial.write(event, ONLY_KEY, value);
    return text(value);
  }

  private String text(@Nullable Object value) {
    return interner.intern(ParsedValueHelpers.edn(value));
  }
}
