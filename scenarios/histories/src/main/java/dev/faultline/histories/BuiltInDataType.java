package dev.faultline.histories;

import dev.faultline.isolation.IsolationChecker;
import java.util.EnumSet;
import java.util.Locale;

/** The data types whose Jepsen histories can be read without a user's code. */
enum BuiltInDataType {
  REGISTER,
  CAS_REGISTER,
  MULTI_REGISTER,
  MUTEX,
  KV,
  QUEUE,
  UNORDERED_QUEUE,
  SET,
  COUNTER,
  LIST_APPEND,
  RW_REGISTER,
  BANK;

  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the name of the service that has this data type in simulations, if one does. */
  String service() {
    return switch (this) {
      case CAS_REGISTER -> "register";
      case COUNTER -> "counters";
      case MULTI_REGISTER, RW_REGISTER -> "txn";
      default -> key();
    };
  }

  JepsenOperationDecoder decoder(HistoryReaderOptions options, HistoryParseWarnings warnings) {
    if (this != RW_REGISTER) {
      options.refuse("the model " + key(), HistoryReaderOptions.ASSUME);
    }
    if (!EnumSet.of(REGISTER, CAS_REGISTER, MULTI_REGISTER, KV, COUNTER, RW_REGISTER)
        .contains(this)) {
      options.refuse("the model " + key(), HistoryReaderOptions.INITIAL);
    }
    // Jepsen checks these without Knossos and Elle.
    if (EnumSet.of(QUEUE, UNORDERED_QUEUE, SET, COUNTER, BANK).contains(this)) {
      options.refuse("the model " + key(), HistoryReaderOptions.JEPSEN_COMPATIBLE);
    }
    if (this != BANK) {
      options.refuseThoseOfBank("the model " + key());
    }
    return switch (this) {
      case BANK -> new BankDecoder(options);
      case REGISTER, CAS_REGISTER -> new RegisterDecoder(this == CAS_REGISTER, options, warnings);
      case MULTI_REGISTER -> new MultiRegisterDecoder(options, warnings);
      case MUTEX -> new MutexDecoder();
      case KV -> new KvDecoder(options.initial);
      case QUEUE, UNORDERED_QUEUE -> new QueueDecoder(this == QUEUE, warnings);
      case SET -> new SetDecoder();
      case COUNTER -> new CounterDecoder(options);
      case LIST_APPEND ->
          new TransactionDecoder(
              new TransactionParser(true), isolation(IsolationChecker.listAppend(), options));
      case RW_REGISTER ->
          new TransactionDecoder(
              new TransactionParser(false), isolation(registers(options), options));
    };
  }

  private static IsolationChecker registers(HistoryReaderOptions options) {
    return InitialRegisterValue.byKey(
        options.initial, IsolationChecker.rwRegister(options.assumptions)::withInitialValues);
  }

  private static IsolationChecker isolation(
      IsolationChecker checker, HistoryReaderOptions options) {
    return options.has(HistoryReaderOptions.JEPSEN_COMPATIBLE) ? checker.elleCompatible() : checker;
  }
}
