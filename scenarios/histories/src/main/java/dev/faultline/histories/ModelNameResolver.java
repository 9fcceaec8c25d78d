package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceRegistry;
import java.lang.reflect.InvocationTargetException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the name of a model stands for.
 *
 * @param decoders creates the decoder for a history of events; empty for a mere service
 * @param service finds the service, for the history of a run
 */
record ModelNameResolver(
    String name,
    Optional<BiFunction<HistoryReaderOptions, HistoryParseWarnings, JepsenOperationDecoder>>
        decoders,
    Supplier<Optional<Service>> service) {
  static ModelNameResolver of(DataType type) {
    return new ModelNameResolver(
        new UserDataTypeDecoder(type).name(),
        Optional.of((options, warnings) -> {
          String subject = "the model " + type.name();
          options.refuse(
              subject,
              HistoryReaderOptions.INITIAL,
              HistoryReaderOptions.ASSUME,
              HistoryReaderOptions.JEPSEN_COMPATIBLE);
          options.refuseThoseOfBank(subject);
          return new UserDataTypeDecoder(type);
        }),
        () -> service(type.name(), type.getClass().getClassLoader()));
  }

  private static ModelNameResolver of(Service service) {
    return new ModelNameResolver(service.name(), Optional.empty(), () -> Optional.of(service));
  }

  static ModelNameResolver find(String name, ClassLoader loader) {
    return dataTypes(loader).stream()
        .map(ModelNameResolver::of)
        .filter(model -> model.name().equals(name))
        .findFirst()
        .or(() -> builtIn(name, loader))
        .or(() -> service(name, loader).map(ModelNameResolver::of))
        .orElseGet(() -> ofClass(name, loader));
  }

  static List<String> names(ClassLoader loader) {
    Set<String> names = new LinkedHashSet<>();
    Stream.of(BuiltInDataType.values()).forEach(type -> names.add(type.key()));
    dataTypes(loader).forEach(type -> names.add(type.name()));
    load(() -> ServiceRegistry.visibleTo(loader)).stream()
        .filter(service -> service.model().isPresent() || !service.checkers().isEmpty())
        .forEach(service -> names.add(service.name()));
    return List.copyOf(names);
  }

  JepsenOperationDecoder decoder(HistoryReaderOptions options, HistoryParseWarnings warnings) {
    return decoders
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the model "
                    + name
                    + " reads only the history.jsonl of a simulated run; a Jepsen-style history needs a built-in model or a DataType"))
        .apply(options, warnings);
  }

  /** Refuses an option that has an effect neither on events nor on the history of a run. */
  void validate(HistoryReaderOptions options) {
    if (decoders.isEmpty()) {
      return;
    }
    HistorySpecification ofEvents = decoder(options, new HistoryParseWarnings()).specification();
    try {
      ofEvents.configure(options, name);
    } catch (IllegalArgumentException refusal) {
      Service ofRuns = service.get().orElseThrow(() -> refusal);
      HistorySpecification.of(ofRuns.model(), ofRuns.checkers(), false).configure(options, name);
    }
  }

  private static Optional<ModelNameResolver> builtIn(String name, ClassLoader loader) {
    return Stream.of(BuiltInDataType.values())
        .filter(type -> type.key().equals(name))
        .findFirst()
        .map(type ->
            new ModelNameResolver(
                name,
                Optional.of(type::decoder),
                () -> service(name, loader).or(() -> service(type.service(), loader))));
  }

  private static ModelNameResolver ofClass(String name, ClassLoader loader) {
    try {
      Class<?> type = Class.forName(name, false, loader);
      ParsedValueHelpers.require(
          DataType.class.isAssignableFrom(type) || Service.class.isAssignableFrom(type),
          "--model: expected a class that implements "
              + DataType.class.getName()
              + " or Service, got "
              + name);
      Object instance = type.getConstructor().newInstance();
      return instance instanceof DataType dataType ? of(dataType) : of((Service) instance);
    } catch (ClassNotFoundException e) {
      throw ParsedValueHelpers.unknown("--model", name, names(loader));
    } catch (NoSuchMethodException | IllegalAccessException | InstantiationException e) {
      throw new IllegalArgumentException(
          "--model: "
              + name
              + " must be a public class with a public constructor without parameters",
          e);
    } catch (InvocationTargetException | LinkageError e) {
      throw new IllegalArgumentException(
          "--model: cannot create " + name + ": " + Objects.requireNonNullElse(e.getCause(), e), e);
    }
  }

  private static Optional<Service> service(String name, ClassLoader loader) {
    return load(() -> ServiceRegistry.visibleTo(loader)).stream()
        .filter(service -> service.name().equals(name))
        .findFirst();
  }

  private static List<DataType> dataTypes(ClassLoader loader) {
    return load(() ->
        ServiceLoader.load(DataType.class, loader).stream()
            .map(ServiceLoader.Provider::get)
            .toList());
  }

  private static <T> T load(Supplier<T> providers) {
    try {
      return providers.get();
    } catch (ServiceConfigurationError | LinkageError e) {
      throw new IllegalArgumentException("cannot load the models of the class path: " + e, e);
    }
  }
}
