package dev.faultline.protocols.transactions;

/**
 * @deprecated Use {@link KvTransactionMapper}.
 */
@Deprecated
public final class TxnTranslation extends KvTransactionMapper {}
