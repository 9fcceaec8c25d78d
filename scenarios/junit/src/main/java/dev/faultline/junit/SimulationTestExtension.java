package dev.faultline.junit;

import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Turns a {@link SimulationTest} into invocations. The first runs all seeds, so that
 * {@code @BeforeEach} precedes them and {@code @Timeout} limits them. Each further one reports a
 * failed seed.
 */
final class SimulationTestExtension implements TestTemplateInvocationContextProvider {

  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulationTest.class);
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    SimulationTest test =
        AnnotationSupport.findAnnotation(context.getTestMethod(), SimulationTest.class)
            .orElseThrow();
    SeedsOfTest seeds = new SeedsOfTest(() -> simulations(test, context).findings());
    // JUnit asks for the next invocation only after it has executed the previous one.
    return Stream.iterate(
            0,
            index -> index == 0 || seeds.mayHaveFailures(index, test.stopAfter()),
            index -> index + 1)
        .map(index -> index == 0 ? new AllSeeds(seeds) : new FailedSeed(seeds, index - 1));
  }

  private static Simulations simulations(SimulationTest test, ExtensionContext context) {
    Class<?> type = context.getRequiredTestClass();
    return Simulations.of(scenario(test.scenario(), type), type.getClassLoader())
        .with(test.set())
        .seeds(test.seeds())
        .from(test.firstSeed())
        .swarm(test.swarm())
        .stopAfter(test.stopAfter())
        .in(type.getSimpleName() + "." + context.getRequiredTestMethod().getName());
  }

  private static Path scenario(String name, Class<?> type) {
    Path file = Path.of(name);
    URL resource = type.getClassLoader().getResource(name);
    if (Files.exists(file) || resource == null) {
      return file;
    }
    try {
      return Path.of(resource.toURI());
    } catch (URISyntaxException | RuntimeException e) {
      throw new ExtensionConfigurationException(
          "the scenario '" + name + "' must be a file, got " + resource, e);
    }
  }

  /** The seeds of one test, which are run by whichever of its invocations is executed first. */
  private static final class SeedsOfTest {
    private final Supplier<Stream<TestResult>> results;

    // A timeout may abandon the thread that writes these.
    private final List<TestResult> failures = new CopyOnWriteArrayList<>();
    private volatile @Nullable TestResult summary;
    private volatile boolean wasAttempted;

    private final AtomicBoolean hasRun = new AtomicBoolean();

    SeedsOfTest(Supplier<Stream<TestResult>> results) {
      this.results = results;
    }

    void runOnce() {
      if (!hasRun.getAndSet(true)) {
        results
            .get()
            .forEach(result -> {
              if (result.report().isPresent()) {
                summary = result;
              } else {
                failures.add(result);
              }
            });
      }
    }

    /**
     * The failures are unknown if JUnit has skipped the first invocation, as it does to repeat a
     * failed one alone.
     */
    boolean mayHaveFailures(int count, int stopAfter) {
      return count <= (wasAttempted ? failures.size() : stopAfter);
    }

    Optional<TestResult> failure(int index) {
      return failures.stream().skip(index).findFirst();
    }
  }

  /** An invocation that replaces the call of the test method. */
  private interface SeedsInvocation
      extends TestTemplateInvocationContext,
          BeforeEachCallback,
          ParameterResolver,
          InvocationInterceptor {
    SeedsOfTest seeds();

    @Override
    default List<Extension> getAdditionalExtensions() {
      return List.of(this);
    }

    @Override
    default void beforeEach(ExtensionContext context) {
      seeds().wasAttempted = true;
    }

    @Override
    default boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == SimulationReport.class
          && parameter.getDeclaringExecutable().equals(context.getRequiredTestMethod());
    }

    /** JUnit resolves the parameters before the seeds have run, so the report is inserted later. */
    @Override
    default @Nullable Object resolveParameter(
        ParameterContext parameter, ExtensionContext context) {
      return null;
    }
  }

  /** Fails if the seeds together have a problem, and otherwise calls the test method. */
  private record AllSeeds(SeedsOfTest seeds) implements SeedsInvocation {
    @Override
    public String getDisplayName(int invocationIndex) {
      return "all seeds";
    }

    @Override
    public void interceptTestTemplateMethod(
        Invocation<Void> invocation,
        ReflectiveInvocationContext<Method> call,
        ExtensionContext context) {
      invocation.skip();
      seeds.runOnce();
      TestResult summary = seeds.summary;
      // A hang ends the test without a summary.
      Assumptions.assumeTrue(summary != null, "a failed seed ended the test");
      context.publishReportEntry("seeds", Objects.requireNonNull(summary).title());
      summary.raise();
      Object[] arguments = call.getArguments().toArray();
      Class<?>[] types = call.getExecutable().getParameterTypes();
      for (int i = 0; i < types.length; i++) {
        if (types[i] == SimulationReport.class) {
          arguments[i] = summary.report().orElseThrow();
        }
      }
      ReflectionSupport.invokeMethod(
          call.getExecutable(), call.getTarget().orElseThrow(), arguments);
    }
  }

  private record FailedSeed(SeedsOfTest seeds, int index) implements SeedsInvocation {
    @Override
    public String getDisplayName(int invocationIndex) {
      return seeds.failure(index).map(TestResult::title).orElse("failure " + (index + 1));
    }

    @Override
    public void interceptTestTemplateMethod(
        Invocation<Void> invocation,
        ReflectiveInvocationContext<Method> call,
        ExtensionContext context) {
      invocation.skip();
      seeds.runOnce();
      seeds.failure(index).ifPresent(TestResult::raise);
    }
  }
}
