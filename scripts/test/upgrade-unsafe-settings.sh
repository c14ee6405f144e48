# shellcheck shell=bash disable=SC2154 # scripts/test-upgrade.sh sources this file, and sets the variables
# What 0.4.0 accepted and 0.5.0 refuses: the applications must keep their access, and lose only what nobody meant.

web=spiffe://spike.ist/workload/web
ci=spiffe://spike.ist/workload/ci
tenant_pilot=spiffe://spike.ist/spike/pilot/scope/tenants/acme/role/pilot

store_unsafe_settings() {
  local path
  # The first put to tenants/acme creates that tenant.
  for path in shop/db shop-admin/root build/key build/prod/key slash/ tenants/acme/app/db tenants/acme/app-admin/root; do
    "$old" secret put $path "password=$path"
  done
  "$old" secret put shop/undone password=good
  "$old" secret put shop/undone password=typo
  "$old" secret delete shop/undone
  "$old" secret rotation set shop/db --every 30d

  "$old" policy create --name glob --spiffe-id-pattern $web --path-pattern 'shop/*' --permissions read
  "$old" policy create --name exclusion --spiffe-id-pattern "^$ci\$" --path-pattern '^build/.*$' --exclude-pattern '^build/prod/*$' --permissions read
  "$old" policy create --name everything --spiffe-id-pattern "^$ci\$" --path-pattern '^.*$' --permissions write
  as $tenant_pilot "$old" policy create --name tenant-glob --spiffe-id-pattern "^$web\$" --path-pattern '^tenants/acme/app/*' --permissions read

  expect good as $web "$old" secret get shop/undone password
  expect shop-admin/root as $web "$old" secret get shop-admin/root password
  expect shop/db as $web-preview "$old" secret get shop/db password
  expect build/prod/key as $ci "$old" secret get build/prod/key password
  grant_itself "$old"
  "$old" policy delete self --yes
}

grant_itself() { as $ci "$1" policy create --name self --spiffe-id-pattern "^$ci\$" --path-pattern '^shop/.*$' --permissions read; }

check_intended_access() {
  expect shop/db as $web "$new" secret get shop/db password
  expect tenants/acme/app/db as $web "$new" secret get tenants/acme/app/db password
  expect build/key as $ci "$new" secret get build/key password
  as $ci "$new" secret put build/output k=v
  "$new" secret put slash/ password=changed
}

# Runs the command that follows the text $2 in the finding about $1, optionally as the identity $3.
repair() {
  local command
  command=$(python3 -c 'import json, re, sys
text, = [each["text"] for each in json.load(open(sys.argv[1]))["findings"] if each["name"] == sys.argv[2]]
print(re.search(sys.argv[3], text)[1])' "$work/findings" "$1" "$2")
  as "${3:-$pilot/superuser}" bash -c "spike() { '$new' \"\$@\"; }; $command" || fail "'$command' failed"
}

follow_upgrade_steps() {
  local meant='probably meant, run:\n *(.*)'
  check_intended_access
  expect good as $web "$new" secret get shop/undone password
  refused 10 "$new" status --check
  grep -q "unsafe settings hold.*spike operator upgrade check" "$work/refused" || fail "the status does not show the hold: $(cat "$work/refused")"
  refused 10 "$new" operator upgrade finalize --yes

  "$new" operator upgrade check -f json > "$work/findings" || [ $? = 10 ]
  repair shop/undone '(spike secret rollback .*)'
  repair glob "$meant"
  repair exclusion "$meant"
  repair tenant-glob "$meant" $tenant_pilot
  # The job was never meant to write policies.
  "$new" operator upgrade finalize --force --yes
  # The leader turns compaction on shortly after the level has risen. Until then, choosing a limit asks for consent to that.
  eventually bash -c "'$new' audit storage | grep -E '^Compaction +on'"
  shows no-audit-limit "$new" status
  "$new" audit storage set --size-limit 0

  check_intended_access
  expect good as $web "$new" secret get shop/undone password
  refused 3 as $web "$new" secret get shop-admin/root
  refused 3 as $web "$new" secret get tenants/acme/app-admin/root
  refused 3 as $web-preview "$new" secret get shop/db
  refused 3 as $ci "$new" secret get build/prod/key
  refused 3 grant_itself "$new"
  refused 4 "$new" secret put tenants/acmee/app/db password=new
  "$new" secret rotation get shop/db
  "$new" operator upgrade check
  eventually bash -c "! '$new' status | grep -E 'no-audit-limit|upgrade-not-finalized'"
}
