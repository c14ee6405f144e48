// Tests node-vault against the server given by VAULT_ADDR and VAULT_TOKEN; NODE_EXTRA_CA_CERTS points to its CA certificate.
const assert = require('node:assert');
const vault = require('node-vault')({ endpoint: process.env.VAULT_ADDR, token: process.env.VAULT_TOKEN });

(async () => {
  assert.equal((await vault.status()).sealed, false);
  assert.equal((await vault.health()).initialized, true);
  for (const name of ['plain', 'dots.in.name', encodeURIComponent('with space 100%')]) {
    const data = { 'key.with.dots': 'a', deep: { list: [1, null, true] } };
    assert.equal((await vault.write('secret/data/js/' + name, { data, options: { cas: 0 } })).data.version, 1);
    assert.deepEqual((await vault.read('secret/data/js/' + name)).data.data, data);
  }
  await vault.update('secret/data/js/plain', { data: { more: 'b' } });
  assert.equal((await vault.read('secret/data/js/plain')).data.data.more, 'b');
  assert.deepEqual((await vault.list('secret/metadata/js')).data.keys, ['dots.in.name', 'plain', 'with space 100%']);
  await vault.delete('secret/data/js/plain');
  const deleted = await vault.read('secret/data/js/plain').catch((e) => e.response);
  assert.equal(deleted.statusCode, 404);
  assert.notEqual(deleted.body.data.metadata.deletion_time, '');
  await assert.rejects(vault.read('secret/data/js/none'), /Status 404/);
  await vault.tokenLookupSelf();
  await vault.tokenRenewSelf();
  for (const name of ['plain', 'dots.in.name', encodeURIComponent('with space 100%')]) {
    await vault.delete('secret/metadata/js/' + name);
  }
  console.log('node-vault ' + require('node-vault/package.json').version + ': all checks passed');
})().catch((e) => { console.error('node-vault:', e); process.exit(1); });
