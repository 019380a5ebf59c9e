package io.rowlock.example.bank;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Turns JAX-RS on. */
@ApplicationPath("/")
public class BankApplication extends Application {}
