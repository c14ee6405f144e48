package io.spike.rotator;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares what two PostgreSQL users can do, from catalogs that every user may read. */
record PostgreSqlAccess(Connection session) {

  private static final int FIRST_VERSION_WITH_INHERIT_OPTION = 16;

  /** The role {@code a} has something that {@code b} may lack. If {@code b} does not exist yet, it has what all have. */
  private static final String ROLES = """
      with a as (select * from pg_roles where rolname = ?),
        b as (select r.*, quote_ident(n) as quoted, coalesce(rolname, 'public') as grantee
          from (values (?::name)) v(n) left join pg_roles r on rolname = n),
        db as (select * from pg_database where datname = current_database())
      """;

  /** Each of the next five queries returns a description, the role that may run its repair if one is needed, and the repair. */
  private static final String PRIVILEGES = """
      select format('%s%s on %s', p.privilege_type, o.columns, o.name),
        pg_get_userbyid(case o.attnum when 0 then o.owner else (select relowner from pg_class where oid = o.id) end),
        format('GRANT %s%s ON %s %s TO %s', p.privilege_type, o.columns, o.kind, o.name, b.quoted)
      from a, b, (
        select case relkind when 'S' then 'SEQUENCE' else 'TABLE' end, oid, oid::regclass::text, '', 0::int2, relacl, relowner
          from pg_class
        union all select 'TABLE', attrelid, attrelid::regclass::text, format(' (%I)', attname), attnum, attacl, 0
          from pg_attribute where attacl is not null and not attisdropped
        union all select 'SCHEMA', oid, quote_ident(nspname), '', 0::int2, nspacl, nspowner from pg_namespace
        union all select 'ROUTINE', oid, oid::regprocedure::text, '', 0::int2, proacl, proowner from pg_proc
        union all select 'TYPE', oid, oid::regtype::text, '', 0::int2, typacl, typowner from pg_type
        union all select 'FOREIGN SERVER', oid, quote_ident(srvname), '', 0::int2, srvacl, srvowner from pg_foreign_server
        union all select 'DATABASE', oid, quote_ident(datname), '', 0::int2, datacl, datdba from db
      ) o(kind, id, name, columns, attnum, acl, owner), aclexplode(o.acl) p
      where o.acl is not null and p.grantee = a.oid and o.owner <> a.oid and not case
        when o.attnum <> 0 then has_column_privilege(b.grantee, o.id, o.attnum, p.privilege_type)
        when o.kind = 'TABLE' then has_table_privilege(b.grantee, o.id, p.privilege_type)
        when o.kind = 'SEQUENCE' then has_sequence_privilege(b.grantee, o.id, p.privilege_type)
        when o.kind = 'SCHEMA' then has_schema_privilege(b.grantee, o.id, p.privilege_type)
        when o.kind = 'ROUTINE' then has_function_privilege(b.grantee, o.id, p.privilege_type)
        when o.kind = 'TYPE' then has_type_privilege(b.grantee, o.id, p.privilege_type)
        when o.kind = 'DATABASE' then has_database_privilege(b.grantee, o.id, p.privilege_type)
        else has_server_privilege(b.grantee, o.id, p.privilege_type) end
      order by 1""";

  private static final String DEFAULT_PRIVILEGES = """
      select format('%s on future %s', p.privilege_type, lower(kind)), pg_get_userbyid(defaclrole),
        format('ALTER DEFAULT PRIVILEGES FOR ROLE %s%s GRANT %s ON %s TO %s', defaclrole::regrole,
          ' IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace, p.privilege_type, kind, b.quoted)
      from a, b, pg_default_acl, aclexplode(defaclacl) p,
        (values ('r', 'TABLES'), ('S', 'SEQUENCES'), ('f', 'FUNCTIONS'), ('T', 'TYPES'), ('n', 'SCHEMAS')) k(code, kind)
      where code = defaclobjtype::text and p.grantee = a.oid and defaclrole <> a.oid
        and pg_has_role(b.oid, defaclrole, 'USAGE') is not true
        and not exists (select from aclexplode(defaclacl) q
          where q.privilege_type = p.privilege_type and (q.grantee = 0 or pg_has_role(b.oid, q.grantee, 'USAGE')))""";

  private static final String POLICIES = """
      select format('the policy %I on %s', polname, polrelid::regclass),
        (select pg_get_userbyid(relowner) from pg_class where oid = polrelid),
        format('ALTER POLICY %I ON %s TO %s, %s', polname, polrelid::regclass,
          array_to_string(polroles::regrole[], ', '), b.quoted)
      from a, b, pg_policy p
      where a.oid = any(polroles) and not exists (select from pg_policy q, unnest(q.polroles) r
        where (q.polrelid, q.polcmd, q.polpermissive) = (p.polrelid, p.polcmd, p.polpermissive)
          and pg_get_expr(q.polqual, q.polrelid) is not distinct from pg_get_expr(p.polqual, p.polrelid)
          and (r = 0 or pg_has_role(b.oid, r, 'USAGE')))""";

  private static final String ATTRIBUTES = """
      select name, '', format('ALTER ROLE %s %s', b.quoted, name)
      from a, b, lateral (values ('SUPERUSER', a.rolsuper, b.rolsuper), ('CREATEDB', a.rolcreatedb, b.rolcreatedb),
        ('CREATEROLE', a.rolcreaterole, b.rolcreaterole), ('REPLICATION', a.rolreplication, b.rolreplication),
        ('BYPASSRLS', a.rolbypassrls, b.rolbypassrls)) v(name, of_a, of_b)
      where of_a and of_b is not true and b.rolsuper is not true""";

  /** Takes the option of the grant, and the two users. */
  private static final String MEMBERSHIPS = """
      select format('the role %I', r.rolname), '', concat(format('GRANT %I TO %s%s', r.rolname, b.quoted, ?::text),
        case when not b.rolinherit then format('; ALTER ROLE %s INHERIT', b.quoted) end)
      from a, b, pg_roles r
      where (r.oid = a.oid or r.oid in (select roleid from pg_auth_members where member = a.oid))
        and r.rolname not in (?, ?)
        and pg_has_role(a.oid, r.oid, 'USAGE') and pg_has_role(b.oid, r.oid, 'USAGE') is not true""";

  /** Temporary objects end with their session, and the last two kinds cannot be reassigned. */
  private static final String OWNED = """
      select o.type || ' ' || o.identity
      from (select d.* from a, b, db, pg_shdepend d
        where refobjid = a.oid and deptype = 'o' and (dbid = db.oid or (dbid = 0 and objid = db.oid))
          and not pg_has_role(b.oid, a.oid, 'USAGE') offset 0) d, pg_identify_object(classid, objid, 0) o
      where coalesce(o.schema, '') not like 'pg\\_temp%' and o.type not in ('default acl', 'user mapping') limit 1""";

  /** The schemas of others in which {@code a} or a second user owns something and {@code b} may not create, with their owners. */
  private static final String CLOSED_SCHEMAS = """
      select distinct quote_ident(nspname), pg_get_userbyid(nspowner)
      from b, pg_namespace n, (select d.*, array[a.oid, c.oid] users from a, db, pg_roles c, pg_shdepend d
        where c.rolname = ? and refobjid in (a.oid, c.oid) and deptype = 'o' and dbid = db.oid offset 0) d,
        pg_identify_object(classid, objid, 0) o
      where o.schema = quote_ident(nspname) and nspname !~ '^pg_' and nspowner <> all(users)
        and not has_schema_privilege(b.grantee, n.oid, 'CREATE') order by 1""";

  /** Of other databases, a session sees only which roles an object refers to. */
  private static final String OTHER_DATABASES = """
      select distinct other.datname from a, b, db, pg_shdepend d join pg_database other on other.oid = d.dbid
      where d.refobjid = a.oid and d.dbid <> db.oid
        and d.classid not in ('pg_default_acl'::regclass, 'pg_user_mapping'::regclass)
        and not exists (select from pg_shdepend e
          where (e.dbid, e.classid, e.objid) = (d.dbid, d.classid, d.objid) and e.deptype in ('o', d.deptype)
            and pg_has_role(b.oid, e.refobjid, 'USAGE'))""";

  private static final String POLICIES_BY_NAME = """
      select polrelid::regclass::text
      from a, b, pg_policy, concat(pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)) expression
      where expression ~* 'user|current_role' group by polrelid
      having bool_or(strpos(expression, quote_literal(a.rolname)) > 0) and not bool_or(strpos(expression, quote_literal(b.rolname)) > 0)""";

  /** A login succeeds with only a warning if the user may not take its configured role. */
  List<Problem> roleProblems(String user) throws SQLException {
    String role = setting(user, "role").orElse("none");
    if (role.equals("none") || role.equals(actingRole(user))) {
      return List.of();
    }
    return List.of(Database.isTrue(session, "select true from pg_roles where rolname = ?", role)
        ? new Problem(user + " may not take its role " + role
            + "; anyone with its password can set that, so only if it is intended, run: GRANT " + quote(role) + " TO "
            + quote(user) + inheritOption())
        : new Problem("the role " + role + " of " + user + " does not exist",
            alterInDatabase(user) + " SET role = 'none'"));
  }

  List<Problem> missing(String current, String next) throws SQLException {
    List<Problem> problems = new ArrayList<>();
    owned(current, next).ifPresent(description -> problems.add(new Problem(description)));
    for (List<String> gap : gaps(actingRole(current), actingRole(next), current, next)) {
      problems.add(new Problem(next + " lacks " + gap.getFirst(), repairOf(gap)));
    }
    problems.addAll(missingAtLogin(current, next));
    for (String table : Database.column(session, ROLES + POLICIES_BY_NAME, current, next)) {
      problems
          .add(new Problem("a row policy on " + table + " names " + current + " but not " + next + "; add it there"));
    }
    for (String other : Database.column(session, ROLES + OTHER_DATABASES, current, next)) {
      problems
          .add(new Problem(next + " lacks access in the database " + other + "; check a target whose url names it"));
    }
    return problems;
  }

  /** These belong to the user that logs in, whichever role it then takes. */
  private List<Problem> missingAtLogin(String current, String next) throws SQLException {
    List<Problem> problems = new ArrayList<>();
    if (Database.isTrue(session, ROLES + "select has_database_privilege(a.oid, db.oid, 'CONNECT')"
        + " and not has_database_privilege(b.oid, db.oid, 'CONNECT') from a, b, db", current, next)) {
      problems
          .add(new Problem(next + " cannot connect", "GRANT CONNECT ON DATABASE " + database() + " TO " + quote(next)));
    }
    Optional<String> path = setting(current, "search_path");
    Optional<String> nextPath = setting(next, "search_path");
    if (path.isPresent() && nextPath.isEmpty()) {
      problems.add(new Problem(next + " lacks the search_path of " + current, setSearchPath(next, path.get())));
    } else if (path.isPresent() && !path.equals(nextPath)) {
      problems.add(new Problem(next + " has another search_path than " + current + "; give both the same"));
    }
    // A disabled user's limit may have the marker of a revocation.
    for (String limit : Database.column(session, ROLES + """
        select a.rolconnlimit from a, b where a.rolcanlogin and b.rolcanlogin
          and b.rolconnlimit >= 0 and a.rolconnlimit not between 0 and b.rolconnlimit""", current, next)) {
      problems.add(new Problem(next + " has a lower connection limit",
          "ALTER ROLE " + quote(next) + " CONNECTION LIMIT " + limit));
    }
    if (isReadOnly(next) && !isReadOnly(current)) {
      problems
          .add(new Problem(next + " is read-only", alterInDatabase(next) + " SET default_transaction_read_only = off"));
    }
    return problems;
  }

  private boolean isReadOnly(String user) throws SQLException {
    return Database.isTrue(session, "select ?::bool", setting(user, "default_transaction_read_only").orElse("off"));
  }

  /** A new object belongs to the role that creates it, so users that create objects must act as one role. */
  Optional<Problem> ownershipProblem(String first, String second) throws SQLException {
    Optional<String> owned = owned(first, second);
    if (owned.isEmpty()) {
      owned = owned(second, first);
    }
    if (owned.isEmpty() && !canCreatePrivately(first, second) && !canCreatePrivately(second, first)) {
      return Optional.empty();
    }
    String description = owned
        .orElse("a table that " + first + " or " + second + " creates would not belong to the other");
    List<String> tables = Database.column(session,
        """
            select distinct polrelid::regclass::text from pg_policy
            where concat_ws(' ', pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)) ~ '\\m(CURRENT_USER|CURRENT_ROLE|USER)\\M'""");
    if (!tables.isEmpty() && !actingRole(first).equals(actingRole(second))) {
      return Optional.of(new Problem(
          description + "; the repair changes current_user, so first use session_user in the row policies on "
              + String.join(", ", tables)));
    }
    return Optional.of(new Problem(description, shareOwnership(first, second)));
  }

  private Optional<String> owned(String owner, String other) throws SQLException {
    return Database.column(session, ROLES + OWNED, owner, actingRole(other)).stream().findFirst()
        .map(object -> "only " + owner + " owns the " + object);
  }

  private boolean canCreatePrivately(String user, String other) throws SQLException {
    return Database.isTrue(session,
        ROLES
            + """
                select not pg_has_role(b.oid, a.oid, 'USAGE') and (has_database_privilege(a.oid, db.oid, 'CREATE')
                  or exists (select from pg_namespace n where nspname !~ '^pg_' and has_schema_privilege(a.oid, n.oid, 'CREATE')))
                from a, b, db""",
        actingRole(user), actingRole(other));
  }

  private List<String> shareOwnership(String first, String second) throws SQLException {
    Set<String> repair = new LinkedHashSet<>();
    String group = existingGroup(first, second).orElse(null);
    if (group == null) {
      group = Database.column(session, """
          select name from generate_series(0, 99) i, concat(left(?, 50), '_owner', nullif(i, 0)) name
          where name not in (select rolname from pg_roles) order by i limit 1""", first).getFirst();
      repair.add("CREATE ROLE " + quote(group));
    }
    String users = quote(first) + ", " + quote(second);
    repair.add("GRANT " + quote(group) + " TO " + users + inheritOption());
    for (String role : List.of(group, first, second)) {
      repair.add(joinRole(role));
    }
    // Unless a superuser transfers an object, its new owner must be allowed to create it.
    List<List<String>> schemas = Database.rows(session, ROLES + CLOSED_SCHEMAS, first, group, second);
    String reassign = "REASSIGN OWNED BY " + users + " TO " + quote(group);
    for (List<String> schema : schemas) {
      repair.add(joinRole(schema.getLast()));
    }
    repair.add(schemas.isEmpty()
        ? reassign
        : "GRANT CREATE ON SCHEMA %1$s TO %2$s; %3$s; REVOKE CREATE ON SCHEMA %1$s FROM %2$s"
            .formatted(String.join(", ", schemas.stream().map(List::getFirst).toList()), quote(group), reassign));
    Optional<String> path = searchPathToKeep(first);
    if (path.isEmpty()) {
      path = searchPathToKeep(second);
    }
    for (String user : List.of(first, second)) {
      // A user that acts as the group has only the group's privileges.
      for (List<String> gap : gaps(actingRole(user), group, first, second)) {
        repair.addAll(repairOf(gap));
      }
      repair.add(alterInDatabase(user) + " SET role = " + quote(group));
      if (path.isPresent() && setting(user, "search_path").isEmpty()) {
        repair.add(setSearchPath(user, path.get()));
      }
    }
    return List.copyOf(repair);
  }

  /** A grant by someone other than the object's owner can do nothing without failing, so the repair first joins the owner. */
  private List<String> repairOf(List<String> gap) throws SQLException {
    return gap.get(1).isEmpty() ? List.of(gap.getLast()) : List.of(joinRole(gap.get(1)), gap.getLast());
  }

  /** A statement that gives whoever runs it the role's privileges, or fails. It does nothing for a superuser. */
  private String joinRole(String role) throws SQLException {
    // The role pg_database_owner cannot be granted.
    String body = Database.column(session,
        """
            select format('BEGIN IF NOT pg_catalog.pg_has_role(%1$L, ''USAGE'') THEN GRANT %1$I TO CURRENT_USER%2$s; END IF; END',
              coalesce(nullif(?::name, 'pg_database_owner'), pg_get_userbyid(datdba)), ?::text)
            from pg_database where datname = current_database()""",
        role, inheritOption()).getFirst();
    return "DO " + (body.contains("$")
        ? Database.column(session, "select quote_literal(?::text)", body).getFirst()
        : "$$" + body + "$$");
  }

  /** Not just any shared role: its other members would become owners too. */
  private Optional<String> existingGroup(String first, String second) throws SQLException {
    for (String role : List.of(actingRole(first), actingRole(second))) {
      if (!role.equals(first) && !role.equals(second)) {
        return Optional.of(role);
      }
    }
    return Database.column(session, ROLES + """
        select r.rolname from a, b, pg_roles r join pg_auth_members m on m.roleid = r.oid
        where not r.rolcanlogin and r.rolname !~ '^pg_' group by 1
        having bool_or(member = a.oid) and bool_or(member = b.oid) and bool_and(member in (a.oid, b.oid))
        order by 1""", first, second).stream().findFirst();
  }

  /** The default path starts with the schema of the acting role's name, which is about to change. */
  private Optional<String> searchPathToKeep(String user) throws SQLException {
    Optional<String> path = setting(user, "search_path");
    return path.isPresent()
        ? path
        : Database.column(session,
            "select format('%I, public', nspname) from pg_namespace where nspname = ?", user).stream().findFirst();
  }

  /** Users choose their own path, so it is never printed as SQL. */
  private String setSearchPath(String user, String path) throws SQLException {
    return "SELECT pg_catalog.set_config('search_path', "
        + Database.column(session, "select quote_literal(?::text)", path).getFirst() + ", false); "
        + alterInDatabase(user) + " SET search_path FROM CURRENT; RESET search_path";
  }

  private List<List<String>> gaps(String from, String to, String first, String second) throws SQLException {
    List<List<String>> gaps = new ArrayList<>();
    if (!from.equals(to)) {
      gaps.addAll(Database.rows(session, ROLES + MEMBERSHIPS, from, to, inheritOption(), first, second));
      for (String query : List.of(PRIVILEGES, DEFAULT_PRIVILEGES, POLICIES, ATTRIBUTES)) {
        gaps.addAll(Database.rows(session, ROLES + query, from, to));
      }
    }
    return gaps;
  }

  /** The server ignores the setting if the user is no member of that role. */
  private String actingRole(String user) throws SQLException {
    String role = setting(user, "role").orElse(user);
    return Database.isTrue(session, ROLES + "select pg_has_role(a.oid, b.oid, ?) from a, b", user, role,
        hasGrantOptions() ? "SET" : "MEMBER") ? role : user;
  }

  private Optional<String> setting(String user, String name) throws SQLException {
    return Database.column(session, ROLES + """
        select substr(entry, strpos(entry, '=') + 1) from a, db, pg_db_role_setting, unnest(setconfig) entry
        where setrole in (0, a.oid) and setdatabase in (0, db.oid) and split_part(entry, '=', 1) = ?
        order by setrole desc, setdatabase desc""", user, user, name).stream().findFirst();
  }

  private String alterInDatabase(String user) throws SQLException {
    return "ALTER ROLE " + quote(user) + " IN DATABASE " + database();
  }

  private String database() throws SQLException {
    return Database.column(session, "select quote_ident(current_database())").getFirst();
  }

  private boolean hasGrantOptions() throws SQLException {
    return session.getMetaData().getDatabaseMajorVersion() >= FIRST_VERSION_WITH_INHERIT_OPTION;
  }

  String inheritOption() throws SQLException {
    return hasGrantOptions() ? " WITH INHERIT TRUE, SET TRUE" : "";
  }

  String quote(String name) throws SQLException {
    return Database.column(session, "select quote_ident(?)", name).getFirst();
  }
}
