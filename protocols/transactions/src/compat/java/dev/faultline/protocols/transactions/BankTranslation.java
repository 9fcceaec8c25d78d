package dev.faultline.protocols.transactions;

/**
 * @deprecated Use {@link BankTransactionMapper}.
 */
@Deprecated
public final class BankTranslation extends BankTransactionMapper {}
