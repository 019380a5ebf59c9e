<server>
  <featureManager>
    <feature>webProfile-10.0</feature>
    <feature>concurrent-3.0</feature>
    <feature>mpReactiveMessaging-3.0</feature>
    <feature>mpHealth-4.0</feature>
  </featureManager>
  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${env.BANK_PORT}" httpsPort="-1"/>
  <logging consoleLogLevel="INFO"/>
  <dataSource jndiName="jdbc/shop" isolationLevel="TRANSACTION_READ_COMMITTED">
    <jdbcDriver><library><file name="${server.config.dir}/postgresql.jar"/></library></jdbcDriver>
    <properties.postgresql URL="${env.BANK_URL}" user="${env.PGUSER}" password="${env.PGPASSWORD}"/>
  </dataSource>
</server>
